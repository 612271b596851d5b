package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.host.CmdArguments;
import turtlelab.common.host.HostFiles;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/** The launchers with Git Bash's variables. Scripts stand in for cygpath and for Java, which prints what it got. */
class GitBashIT {
    @TempDir
    Path folder;

    @BeforeEach
    void installGitBash() throws IOException {
        for (var name :
                List.of("bin/labctl", "bin/etcdctl", "bin/find-java", "launcher/git-bash", "launcher/command-name")) {
            write("my lab/labctl/" + name, Files.readString(Path.of("../labctl", name)));
        }
        write("bin/cygpath", "#!/bin/sh\n[ $1 = -u ] || printf C:\nprintf %s \"$2\"");
        write("bin/powershell", "#!/bin/sh\nexit 1");
        write("bin/java", ""); // hides the host's
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        HostFiles.makeExecutable(Files.writeString(folder.resolve(name), text));
    }

    private ShellOutput run(String launcher, List<String> arguments) {
        var line = new ArrayList<>(arguments);
        line.addFirst(folder + "/my lab/labctl/bin/" + launcher);
        var variables = new HashMap<>(Map.of("MSYSTEM", "MINGW64", "PATH", folder + "/bin:" + System.getenv("PATH")));
        for (var name :
                List.of("HOME", "JAVA_HOME", "TURTLE_JAVA_HOME", "LOCALAPPDATA", "PROGRAMFILES", "SYSTEMROOT")) {
            variables.put(name, folder.toString());
        }
        return new LocalShell(TestTimeouts.ofSeconds(60))
                .run(ShellCommand.of(line).with(variables));
    }

    @Test
    void whatIsMissingIsAdvisedForWindows() throws Exception {
        assertThat(run("labctl", List.of("start")).err()).contains("Run `vagrant up`");
        write("my lab/features/target/turtlelab-test.jar", "");
        assertThat(run("labctl", List.of("start")).err()).contains("winget").doesNotContain("brew");
    }

    @Test
    void anyArgumentReachesTheJarAndJdkOfTheWindowsLauncher() throws Exception {
        write("my lab/features/target/turtlelab-test.jar", "");
        write("turtlelab/jdk/25/release", "JAVA_VERSION=\"25\"\r\n");
        write("turtlelab/jdk/25/bin/java", "#!/bin/sh\necho \"$*\" >&2\nprintf %s \"$TURTLE_ARGUMENTS\"");
        var random = new Random(1);
        var arguments = new ArrayList<>(List.of("/config/*", "{\"a\":1}"));
        var alphabet = "\\\\\"\" a%&'\n";
        for (int i = 0; i < 60; i++) {
            var word = new StringBuilder();
            random.ints(i % 7, 0, alphabet.length()).forEach(it -> word.append(alphabet.charAt(it)));
            arguments.add(word.toString());
        }

        var java = run("etcdctl", arguments);

        assertThat(java.err()).startsWith("@C:").contains("windows-flags", "turtlelab-test.jar", "personality=etcdctl");
        assertThat(CmdArguments.resolve(List.of("--arguments-from-cmd"), Map.of("TURTLE_ARGUMENTS", java.out())))
                .isEqualTo(arguments);
    }
}
