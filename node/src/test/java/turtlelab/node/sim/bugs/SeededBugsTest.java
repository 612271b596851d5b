package turtlelab.node.sim.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.fixture.LongTags;
import turtlelab.node.base.TimeSource;
import turtlelab.node.sim.check.InvariantViolation.Invariant;

/**
 * The simulator must detect every seeded bug, through an invariant that the bug violates. Some bugs need specific
 * faults: leader stickiness needs a bridge partition, and CheckQuorum a leader that receives nothing. Commits of an old
 * term and concurrent membership changes rarely lose data, so the simulator checks the leader's actions directly.
 */
@Tag(LongTags.MUTATION)
class SeededBugsTest {
    private static final int MAX_SEEDS = 1000;
    private static final Map<SeededBug, Detection> DETECTIONS = new ConcurrentSkipListMap<>();

    private record Detection(long seeds, double seconds, Invariant invariant) {}

    @ParameterizedTest
    @EnumSource
    void isDetected(SeededBug bug) {
        var start = TimeSource.SYSTEM.nanos();
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            var violation = bug.run(seed).violation();
            if (violation != null) {
                assertThat(bug.broken()).as(violation.getMessage()).contains(violation.invariant());
                var seconds = (TimeSource.SYSTEM.nanos() - start) / 1e9;
                DETECTIONS.put(bug, new Detection(seed, seconds, violation.invariant()));
                return;
            }
        }
        throw new AssertionError(bug + " was not detected within " + MAX_SEEDS + " seeds");
    }

    @AfterAll
    static void printTable() {
        System.out.println("| bug | seeds | seconds | invariant |\n| --- | --- | --- | --- |");
        DETECTIONS.forEach((bug, detection) -> System.out.printf(
                "| %s | %d | %.1f | %s |%n",
                displayName(bug), detection.seeds, detection.seconds, displayName(detection.invariant)));
    }

    private static String displayName(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
