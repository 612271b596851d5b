package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.labctl.lab.ProgramLocator;

/** Runs {@link CommandTreeWalk} in namespaces of its own, where its decoy has etcd's default address. */
@Tag(LongTags.EXTENDED)
@StartsCluster
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has network namespaces")
class CommandTreeIT {

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(CommandTreeWalk.Situation.class)
    @Timeout(value = 40, unit = TimeUnit.MINUTES) // without a quorum, many commands wait for their timeouts
    void everyCommandBehaves(CommandTreeWalk.Situation situation) throws IOException, InterruptedException {
        assumeTrue(runIsolated("true") == 0, "this machine lets users have no network of their own");
        BuiltPrograms.program("node/bin/turtled");
        BuiltPrograms.program("features/bin/turtlelab-test");
        var labctl = System.getProperty(
                "tree.labctl", BuiltPrograms.program("labctl/bin/labctl").toString());

        int exitCode = runIsolated(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData", // its file is named after the PID, which other namespaces have too
                "-Dlab.timeoutFactor=" + System.getProperty("lab.timeoutFactor", "1"),
                CommandTreeWalk.class.getName(),
                situation.name(),
                labctl,
                folder.toString());

        assertThat(exitCode).as(Files.readString(folder.resolve("report"))).isZero();
    }

    private int runIsolated(String... command) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(command));
        words.addFirst(
                ProgramLocator.home().orElseThrow().resolve(".ci/lib/isolate").toString());
        var builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("report").toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        var process = builder.start();
        try {
            return process.waitFor();
        } finally {
            process.destroyForcibly(); // it takes its namespaces along
        }
    }
}
