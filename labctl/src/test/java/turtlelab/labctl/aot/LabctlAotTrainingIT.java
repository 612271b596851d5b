package turtlelab.labctl.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/** A failed training run only slows down startup, so no other test would notice it. */
class LabctlAotTrainingIT {

    @Test
    void everyCommandSucceedsInTheFolderThatItWasGiven(@TempDir Path folder) throws Exception {
        LabctlAotTraining.train(folder);

        assertThat(folder.resolve("lab.yaml")).exists();
        assertThat(folder.resolve(".lab/certs")).isNotEmptyDirectory();
    }

    /** The scenarios find it there, and need not wait for it. */
    @Test
    void theLauncherLeavesACacheForTheJarOfThisBuild() throws Exception {
        var cache = Path.of("target/labctl.aot");
        Files.deleteIfExists(Path.of(cache + ".failed"));
        var start = ShellCommand.of(Path.of("bin/labctl").toAbsolutePath().toString(), "--version")
                .with(Map.of("TURTLE_AOT", "wait"));

        var output = new LocalShell(Duration.ofMinutes(6)).run(start);

        assertThat(output.out()).startsWith("labctl ");
        assertThat(cache).as(output.err()).isNotEmptyFile();
        assertThat(Files.getLastModifiedTime(cache))
                .isGreaterThan(Files.getLastModifiedTime(Path.of("target/launch/labctl.jar")));
    }
}
