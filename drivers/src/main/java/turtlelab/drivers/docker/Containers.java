package turtlelab.drivers.docker;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.CommandFailed;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.Shell;

/**
 * A wrapper for the {@code docker} or {@code podman} command, which take the same arguments.
 * @param program the executable, named by {@code LAB_CONTAINERS} or found on the {@code PATH}
 */
record Containers(String program) {

    private static final String CHOICE = "LAB_CONTAINERS";
    private static final List<String> KNOWN = List.of("docker", "podman");
    private static final List<String> ANYTHING = List.of("ps", "--quiet");
    private static final Shell SHELL = new LocalShell(Duration.ofMinutes(1));

    /**
 * Finds the configured or installed program, if any. If both are installed, picks the first that responds: docker's client is often present without its daemon.
 */
    static Optional<Containers> of(Map<String, String> environment) {
        var asked = environment.get(CHOICE);
        var there =
                (asked == null ? KNOWN : List.of(asked))
                        .stream().flatMap(name -> find(name, environment).stream()).toList();
        return there.stream()
                .filter(it -> there.size() == 1 || SHELL.run(it.command(ANYTHING)).succeeded())
                .findFirst()
                .or(() -> there.stream().findFirst());
    }

    private static Optional<Containers> find(String name, Map<String, String> environment) {
        var path = environment.getOrDefault("PATH", "/usr/bin:/bin");
        return Stream.of(path.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .map(file -> new Containers(file.toString()));
    }

    /**
 * Returns an error message with the fix if neither program is installed.
 */
    static Optional<String> lacking(Map<String, String> environment) {
        return of(environment).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "neither `docker` nor `podman` is on the PATH (or "
                                + CHOICE
                                + " names another): install one, or use --driver local");
    }

    /**
 * Finds the program or fails.
 * @throws LabFailure if there is none
 */
    static Containers in(Map<String, String> environment) {
        return of(environment)
                .orElseThrow(
                        () ->
                                new LabFailure(
                                        LabFailure.Kind.CONFIGURATION,
                                        "driver docker: " + lacking(environment).orElse("")));
    }

    /**
 * Finds the program that created a lab's containers, even if it has moved; the other one would not see them.
 * @throws MachineLost if it is no longer installed
 */
    static Containers again(String program, Map<String, String> environment) {
        var file = Path.of(program);
        return Files.isExecutable(file)
                ? new Containers(program)
                : find(String.valueOf(file.getFileName()), environment)
                        .orElseThrow(
                                () ->
                                        new MachineLost(
                                                ("%s created this lab's containers but is missing: install it again, since only it can remove them")
                                                        .formatted(program)));
    }

    /**
 * Builds a command with these arguments.
 */
    Command command(List<String> words) {
        var all = new ArrayList<>(List.of(program));
        all.addAll(words);
        return Command.of(all);
    }

    /**
 * Runs the program without checking its exit code.
 */
    Output run(String... words) {
        return SHELL.run(command(List.of(words)));
    }

    /**
 * Runs the program.
 * @return its stdout
 * @throws CommandFailed if it fails
 */
    String expect(List<String> words, String... more) {
        var all = new ArrayList<>(words);
        all.addAll(List.of(more));
        return SHELL.expect(command(all)).strip();
    }

    /**
 * Runs a query that fails only if the runtime is unreachable.
 * @return its stdout
 * @throws MachineLost if it fails
 */
    String ask(List<String> words) {
        var output = SHELL.run(command(words));
        if (!output.succeeded()) {
            throw new MachineLost(
                    "%s cannot list containers: start it and try again. Its output: %s"
                            .formatted(program, output.err().strip()));
        }
        return output.out().strip();
    }

    /**
 * Inspects a container, image or network; empty if it does not exist.
 * @throws MachineLost if the runtime is unreachable
 */
    Optional<String> look(String kind, String name, String format) {
        var output = run(kind, "inspect", "--format", format, name);
        if (output.succeeded()) {
            return Optional.of(output.out().strip());
        }
        ask(ANYTHING);
        return Optional.empty();
    }
}
