package turtlelab.node.sim.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.base.TimeSource;
import turtlelab.node.sim.NodeBugs;
import turtlelab.node.sim.SeedRunner;
import turtlelab.node.sim.SimulationPlan;
import turtlelab.node.sim.check.FaultCoverage;
import turtlelab.node.sim.check.FaultCoverage.Fact;

/**
 * Simulates clusters of full members, one per seed. More seeds: {@code -Dmember.seeds=N
 * -Dmember.first=K}.
 */
class MemberSimulationTest {
    private static final long FIRST = Long.getLong("member.first", 1);
    private static final long SEEDS = Long.getLong("member.seeds", ThoroughMode.times(10, 40));
    private static final int MIN_SEEDS_FOR_COVERAGE = 40;

    @Test
    void everyMemberMatchesTheReferenceState() {
        var faultCoverage = new FaultCoverage();
        var failures = new ArrayList<String>();
        long from = TimeSource.SYSTEM.nanos();
        long simulated = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            var result = run(seed, false);
            simulated += result.world().scheduler().nanos();
            faultCoverage.addAll(result.world().coverage());
            if (result.violation() != null) {
                failures.add(report(seed));
            }
        }
        var hours = simulated / 3_600e9;
        var minutes = (TimeSource.SYSTEM.nanos() - from) / 60e9;
        System.out.printf(
                "%d seeds from %d, %.1f simulated hours a minute: %s%n", SEEDS, FIRST, hours / minutes, faultCoverage);
        assertThat(failures).isEmpty();
        if (SEEDS >= MIN_SEEDS_FOR_COVERAGE) {
            for (var fact : Fact.values()) {
                assertThat(faultCoverage.of(fact)).as("times: %s", fact).isPositive();
            }
        }
    }

    @Test
    void aSeedReplaysBitByBit() {
        var seen = new HashSet<Long>();
        for (long seed = 1; seed <= 3; seed++) {
            var once = run(seed, false).world().trace().hash();
            assertThat(run(seed, true).world().trace().hash()).isEqualTo(once);
            assertThat(seen.add(once))
                    .as("seed %d differs from the others", seed)
                    .isTrue();
        }
    }

    private static SeedRunner.Result run(long seed, boolean verbose) {
        var random = new SplittableRandom(seed);
        return SeedRunner.run(SimulationPlan.of(random), new FullMemberStack(seed), NodeBugs.NONE, random, verbose);
    }

    private static String report(long seed) {
        var result = run(seed, true);
        var lines = new ArrayList<>(result.world().trace().lines());
        lines.addAll(result.nodes());
        lines.add("seed " + seed + ": " + result.violation());
        return "\n" + String.join("\n", lines) + "\n";
    }
}
