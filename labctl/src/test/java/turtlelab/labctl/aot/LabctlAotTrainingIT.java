package turtlelab.labctl.aot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.fixture.BuiltPrograms;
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

    /** A class that the cache lacks makes every start open the jar. */
    @ParameterizedTest
    @ValueSource(strings = {"--version", "status", "ctl version"})
    void aCommandReadsHardlyAnyClassFromTheJar(String command, @TempDir Path folder) throws Exception {
        var words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addFirst(BuiltPrograms.program("labctl/bin/labctl").toString());
        var start = ShellCommand.of(words).in(folder).with(Map.of("_JAVA_OPTIONS", "-Xlog:class+load:file=classes"));

        new LocalShell(Duration.ofMinutes(6)).run(start);

        var loaded = Files.readAllLines(folder.resolve("classes"));
        assertThat(loaded).anyMatch(it -> it.contains(" picocli.CommandLine source: shared"));
        assertThat(loaded).filteredOn(it -> it.endsWith("labctl.jar")).hasSizeLessThan(10);
    }
}
