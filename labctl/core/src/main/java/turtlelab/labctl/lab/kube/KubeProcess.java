package turtlelab.labctl.lab.kube;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.labctl.lab.ProgramLocator;

/** One program of the control plane. All its state is in etcd, so it is simply killed. */
record KubeProcess(String name, Path home) {

    Path log() {
        return home.resolve("log");
    }

    Optional<NodeProcess> process() {
        return new DetachedProcess(home, log()).process();
    }

    Path locate(ProgramLocator programs) {
        return programs.onPath(name)
                .map(Path::toAbsolutePath)
                .orElseThrow(() -> LabException.invalid(
                        "no %s on the PATH: run `labctl tools install kubernetes` (for Linux only)".formatted(name)));
    }

    /** Starts it with a new log, unless it is running. */
    void start(Path program, List<String> flags) throws IOException {
        if (process().isEmpty()) {
            Files.createDirectories(home);
            Files.deleteIfExists(log());
            new DetachedProcess(home, log())
                    .launch(
                            List.of(),
                            ShellCommand.of(Stream.concat(Stream.of(program.toString()), flags.stream())
                                    .toList()));
        }
    }

    void requireRunning() throws IOException {
        if (process().isEmpty()) {
            try (var lines = Files.lines(log(), StandardCharsets.ISO_8859_1)) {
                throw LabException.unavailable("%s exited; its log, %s, ends:%n  %s"
                        .formatted(
                                name, log(), lines.filter(it -> !it.isBlank()).reduce("", (_, last) -> last)));
            }
        }
    }

    void kill() throws InterruptedException {
        new DetachedProcess(home, log()).kill();
    }
}
