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
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.schedule.ApplicationScript.OptionalFault;

/** A seed gives the random faults that it gave in 0.3.0 and 0.4.0, so that a reported failure can be repeated. */
class ScheduleCompatibilityTest {
    private static final Path GOLDEN = Path.of("src/test/resources/compatibility");

    @ParameterizedTest
    @CsvSource({"1, 3", "7, 3", "42, 5", "4294967297, 1"})
    void aSeedKeepsItsSchedules(long seed, int voters) throws IOException {
        var cluster = new RandomScript(seed, Duration.ofSeconds(90), Voters.of(voters, 0), _ -> true);
        var processes = List.of("one", "two");
        var extras = Set.of(OptionalFault.PROCESS_PAUSE, OptionalFault.FAST_CLOCK);
        var name = " " + seed + " " + voters;

        assertRecorded("dc4735ab", "cluster" + name, cluster.script());
        assertRecorded("dc4735ab", "application" + name, ApplicationScript.generate(cluster, processes, Set.of()));
        assertRecorded("dc4735ab", "fencing" + name, ApplicationScript.generate(cluster, processes, extras));
    }

    /** These schedules shuffle all kinds of client outage, so a new kind must not join them unasked. */
    @ParameterizedTest
    @CsvSource({"1, 3", "3, 3", "5, 3", "42, 5", "4294967297, 1"})
    void aSeedKeepsItsClientOutages(long seed, int voters) throws IOException {
        var cluster = new RandomScript(
                seed,
                Duration.ofSeconds(90),
                Voters.of(voters, 0),
                it -> it.kind().effect() != FaultKind.Effect.DAMAGE);
        var processes = List.of("one", "two");
        var outages = Set.of(OptionalFault.CLIENT_OUTAGE);
        var all = Set.of(OptionalFault.CLIENT_OUTAGE, OptionalFault.PROCESS_PAUSE, OptionalFault.FAST_CLOCK);
        var name = " " + seed + " " + voters;

        assertRecorded("9f0e8fd0", "outages" + name, ApplicationScript.generate(cluster, processes, outages));
        assertRecorded("9f0e8fd0", "all" + name, ApplicationScript.generate(cluster, processes, all));
        var lasting = ApplicationScript.pickLastingOutage(seed, processes)
                .map(it -> it.spelling() + " " + it.groups().getFirst().getFirst());
        assertThat(lasting.orElse("none")).isEqualTo(read("9f0e8fd0", "lasting" + name));
    }

    /** A file has one script in each paragraph, below a comment with its kind, seed and voters. Never edit it. */
    private static String read(String commit, String name) throws IOException {
        var all = Files.readString(GOLDEN.resolve(commit + "-schedules.txt"));
        return all.split("# " + name + "\n", 2)[1].split("\n\n", 2)[0].strip();
    }

    private static void assertRecorded(String commit, String name, FaultScript script) throws IOException {
        assertThat(script.steps())
                .as(name)
                .isNotEmpty()
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("location")
                .containsExactlyElementsOf(
                        ScriptParser.parse(name, read(commit, name)).steps());
    }
}
