package turtlelab.labctl.fault.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.quorum.Voters;
import turtlelab.labctl.fault.schedule.ApplicationScript.OptionalFault;

/** A seed gives the random faults that it gave in version 0.3.0, so that a reported failure can be repeated. */
class ScheduleCompatibilityTest {
    /** One script in each paragraph, below a comment with its kind, seed and voters. Never edit it. */
    private static final Path GOLDEN = Path.of("src/test/resources/compatibility/dc4735ab-schedules.txt");

    @ParameterizedTest
    @CsvSource({"1, 3", "7, 3", "42, 5", "4294967297, 1"})
    void aSeedKeepsItsSchedules(long seed, int voters) throws IOException {
        var cluster = new RandomScript(seed, Duration.ofSeconds(90), Voters.of(voters, 0), _ -> true);
        var processes = List.of("one", "two");
        var extras = Set.of(OptionalFault.PROCESS_PAUSE, OptionalFault.FAST_CLOCK);
        var name = " " + seed + " " + voters;

        assertRecorded("cluster" + name, cluster.script());
        assertRecorded("application" + name, ApplicationScript.generate(cluster, processes, Set.of()));
        assertRecorded("fencing" + name, ApplicationScript.generate(cluster, processes, extras));
    }

    private static void assertRecorded(String name, FaultScript script) throws IOException {
        var all = Files.readString(GOLDEN);
        var text = all.substring(all.indexOf("# " + name)).split("\n\n", 2)[0];

        assertThat(script.steps())
                .as(name)
                .isNotEmpty()
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("location")
                .containsExactlyElementsOf(ScriptParser.parse(name, text).steps());
    }
}
