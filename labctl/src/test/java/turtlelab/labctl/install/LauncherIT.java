package turtlelab.labctl.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/** The scripts that start labctl in a checkout. */
class LauncherIT {

    private static final Path SCRIPTS = Path.of("launcher").toAbsolutePath();

    @TempDir
    Path folder;

    private static ShellOutput run(Map<String, String> environment, String script, String... args) {
        var command = new ArrayList<>(List.of(SCRIPTS.resolve(script).toString()));
        command.addAll(List.of(args));
        return new LocalShell(TestTimeouts.ofSeconds(20))
                .run(ShellCommand.of(command).with(environment));
    }

    private String called(String path, Path program) {
        return run(Map.of("PATH", path), "command-name", "labctl", program.toString())
                .out()
                .strip();
    }

    @Test
    void labctlIsCalledByItsNameOnlyWhereThePathLeadsToIt() throws IOException {
        var program = executable("checkout");
        var other = executable("other");
        var linked = Files.createDirectories(folder.resolve("bin"));
        Files.createSymbolicLink(linked.resolve("labctl"), program);
        var system = "/usr/bin:/bin";
        assertThat(called(linked + ":" + system, program)).isEqualTo("labctl");
        assertThat(called(program.getParent() + ":" + system, program)).isEqualTo("labctl");
        assertThat(called(other.getParent() + ":" + system, program)).isEqualTo("" + program);
        assertThat(called(folder + ":" + system, program)).isEqualTo("" + program);
    }

    private Path executable(String in) throws IOException {
        var program = Files.createDirectories(folder.resolve(in)).resolve("labctl");
        Files.writeString(program, "#!/bin/sh\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program;
    }

    @Test
    void slowStepsAreReportedOnStderrOnly() {
        var log = folder.resolve("log");
        var output = run(
                Map.of(),
                "with-progress",
                "building",
                log.toString(),
                "sh",
                "-c",
                "echo '[INFO] --- compiler:3:compile (a) @ node ---'; exit 3");
        assertThat(output.exitCode()).isEqualTo(3);
        assertThat(output.out()).isEmpty();
        assertThat(output.err()).startsWith("building: 0 s");
        assertThat(log).content().contains("@ node");
    }

    @Test
    void aDownloadIsReportedByItsFileAndNotByItsSpeed() throws IOException {
        var line = "[INFO] Downloaded from central: https://a.test/b/c-1.jar (2 MB at 1 MB/s)\n";
        var log = Files.writeString(folder.resolve("log"), line);
        var script = "log=$0; eval \"$(sed -n '/^current_step()/,/^}/p' \"$1\")\"; current_step";
        var step = ShellCommand.of("sh", "-c", script, "" + log, SCRIPTS + "/with-progress");
        assertThat(new LocalShell(TestTimeouts.ofSeconds(20)).run(step).out()).isEqualTo(", fetching c-1.jar\n");
    }

    @Test
    void labctlIsRebuiltWhenTheScriptThatItCarriesChanges() throws IOException {
        var jar = Files.createDirectories(folder.resolve("labctl/target")).resolve("labctl.jar");
        var script = Files.createDirectories(folder.resolve("bootstrap")).resolve("diagnose.sh");
        Files.setLastModifiedTime(Files.createFile(jar), FileTime.fromMillis(20_000));
        Files.setLastModifiedTime(Files.createFile(script), FileTime.fromMillis(10_000));
        var check = "TURTLE_BUILD= root=$0; . \"$1\"; is_stale labctl labctl";
        var isStale = ShellCommand.of("sh", "-c", check, "" + folder, SCRIPTS + "/freshness");
        var shell = new LocalShell(TestTimeouts.ofSeconds(20));
        assertThat(shell.run(isStale).succeeded()).isFalse();
        Files.setLastModifiedTime(script, FileTime.fromMillis(30_000));
        assertThat(shell.run(isStale).succeeded()).isTrue();
    }
}
