package turtlelab.node.sim.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import turtlelab.join.base.Thorough;
import turtlelab.node.base.Time;
import turtlelab.node.sim.NodeBugs;
import turtlelab.node.sim.Plan;
import turtlelab.node.sim.Seeds;
import turtlelab.node.sim.check.Evidence;
import turtlelab.node.sim.check.Evidence.Fact;

/**
 * Simulates clusters of full members, one per seed. More seeds: {@code -Dmember.seeds=N -Dmember.first=K}.
 */
class MemberSimulationTest {
    private static final long FIRST = Long.getLong("member.first", 1);
    private static final long SEEDS = Long.getLong("member.seeds", Thorough.times(10, 40));
    private static final int ENOUGH_FOR_EVIDENCE = 40;

    @Test
    void everyMemberHasWhatTheLogComesTo() {
        var evidence = new Evidence();
        var failures = new ArrayList<String>();
        long from = Time.SYSTEM.nanos();
        long simulated = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            var result = run(seed, false);
            simulated += result.world().scheduler().nanos();
            evidence.addAll(result.world().evidence());
            if (result.violation() != null) {
                failures.add(report(seed));
            }
        }
        var hours = simulated / 3_600e9;
        var minutes = (Time.SYSTEM.nanos() - from) / 60e9;
        System.out.printf(
                "%d seeds from %d, %.1f simulated hours a minute: %s%n",
                SEEDS, FIRST, hours / minutes, evidence);
        assertThat(failures).isEmpty();
        if (SEEDS >= ENOUGH_FOR_EVIDENCE) {
            for (var fact : Fact.values()) {
                assertThat(evidence.of(fact)).as("times: %s", fact).isPositive();
            }
        }
    }

    @Test
    void aSeedReplaysBitByBit() {
        var seen = new HashSet<Long>();
        for (long seed = 1; seed <= 3; seed++) {
            var once = run(seed, false).world().trace().hash();
            assertThat(run(seed, true).world().trace().hash()).isEqualTo(once);
            assertThat(seen.add(once)).as("seed %d differs from the others", seed).isTrue();
        }
    }

    private static Seeds.Result run(long seed, boolean inWords) {
        var chance = new SplittableRandom(seed);
        return Seeds.run(Plan.of(chance), new Members(seed), NodeBugs.NONE, chance, inWords);
    }

    private static String report(long seed) {
        var result = run(seed, true);
        var lines = new ArrayList<>(result.world().trace().words());
        lines.addAll(result.nodes());
        lines.add("seed " + seed + ": " + result.violation());
        return "\n" + String.join("\n", lines) + "\n";
    }
}
