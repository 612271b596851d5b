package turtlelab.labctl.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * Tests when a checkout's launcher fills the AOT cache. Java is replaced by a script that prints
 * its arguments.
 */
class LauncherAotIT {

    private static final String USES_CACHE = "-XX:AOTCache=";

    @TempDir
    Path root;

    @BeforeEach
    void aCheckoutThatIsBuilt() throws IOException {
        for (var name : List.of(
                "bin/launch",
                "launcher/train-aot",
                "launcher/freshness",
                "launcher/flags",
                "launcher/lock",
                "launcher/with-progress")) {
            write("labctl/" + name, Files.readString(Path.of(name)));
        }
        write("labctl/bin/find-java", "#!/bin/sh\necho '" + root + "/jdk'\n");
        write("path/nice", "#!/bin/sh\necho \"$@\" >'" + root + "/postponed'\n");
        write("node/target/turtled.jar", "");
        trainingDoes(":");
    }

    @Test
    void aProgramRunsAtOnceAndIsTrainedLater() throws IOException {
        var postponed = root.resolve("postponed").toString();
        run(ShellCommand.of("mkfifo", postponed));

        assertThat(launch("").out()).contains("Main").doesNotContain(USES_CACHE);

        assertThat(run(ShellCommand.of("cat", postponed)).out()).contains("train-aot later node turtled Rehearsal");
    }

    @Test
    void waitingForTrainingYieldsTheCacheAndHappensOnlyOnce() {
        var first = launch("wait");
        assertThat(first.err()).contains("building the AOT cache of turtled");
        assertThat(first.out()).contains(USES_CACHE);

        var second = launch("wait");
        assertThat(second.err()).isEmpty();
        assertThat(second.out()).contains(USES_CACHE);
    }

    /** An installed JDK keeps the times of its archive, so it can be older than the cache. */
    @Test
    void theCacheOfAnotherJdkIsIgnoredUntilItIsTrainedAgain() throws IOException {
        assertThat(launch("wait").out()).contains(USES_CACHE);

        Files.setLastModifiedTime(root.resolve("jdk/bin/java"), FileTime.fromMillis(1_100_000_000_000L));

        assertThat(launch("").out()).contains("Main").doesNotContain(USES_CACHE);
        assertThat(launch("wait").out()).contains(USES_CACHE);
    }

    @Test
    void theCacheOfAJarThatWasReplacedMeanwhileIsThrownAway() throws IOException {
        trainingDoes("touch node/target/launch/turtled.jar");

        assertThat(launch("wait").out()).doesNotContain(USES_CACHE);
        assertThat(root.resolve("node/target/turtled.aot")).doesNotExist();
    }

    @Test
    void aFailedTrainingRunIsRetriedOnlyAfterAWhile() throws IOException {
        trainingDoes("exit 1");
        var first = launch("wait");
        assertThat(first.err()).contains("no AOT cache");
        assertThat(first.out()).contains("Main").doesNotContain(USES_CACHE);

        trainingDoes(":");
        assertThat(launch("wait").out()).doesNotContain(USES_CACHE);

        backdate(root.resolve("node/target/turtled.aot.failed"));
        assertThat(launch("wait").out()).contains(USES_CACHE);
    }

    @Test
    void labctlLeavesTheNodeAloneWhenNothingIsToBeBuilt() throws IOException {
        write("labctl/target/labctl.jar", "");
        write("node/bin/turtled", "#!/bin/sh\ntouch '" + root + "/built'\n");

        assertThat(launch("labctl", "labctl", "wait").out()).contains(USES_CACHE);
        assertThat(root.resolve("built")).doesNotExist();
    }

    private void trainingDoes(String afterWriting) throws IOException {
        write("jdk/bin/java", """
                #!/bin/sh
                echo "$@"
                for word; do
                    case $word in -XX:AOTCacheOutput=*) : >"${word#*=}"; %s ;; esac
                done
                """.formatted(afterWriting));
    }

    private ShellOutput launch(String aot) {
        return launch("node", "turtled", aot);
    }

    private ShellOutput launch(String module, String jar, String aot) {
        var launch = root.resolve("labctl/bin/launch").toString();
        return run(ShellCommand.of(launch, module, jar, "Main", "--")
                .with(Map.of(
                        "PATH",
                        root.resolve("path") + ":/usr/bin:/bin",
                        "TURTLE_BUILD",
                        "never",
                        "TURTLE_REHEARSAL",
                        "Rehearsal",
                        "TURTLE_AOT",
                        aot)));
    }

    private static ShellOutput run(ShellCommand command) {
        return new LocalShell(TestTimeouts.ofSeconds(60)).run(command);
    }

    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        backdate(file);
    }

    private static void backdate(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));
    }
}
