package turtlelab.node.sim.bugs;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Time;
import turtlelab.node.sim.Make;
import turtlelab.node.sim.NodeBugs;
import turtlelab.node.sim.Plan;
import turtlelab.node.sim.Seeds;
import turtlelab.node.sim.member.Members;

/**
 * A simulator run for mutation testing: tries seeds until one exposes the bug planted in the node's classes. It is not run on its own; SimulationTest covers the unmodified node.
 */
class Trial {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void promisesAreKept() {
        run(UnaryOperator.identity(), _ -> Make.core(NodeBugs.NONE));
    }

    @Test
    void promisesAreKeptThoughLeadersFall() {
        run(Plan::withFallingLeaders, _ -> Make.core(NodeBugs.NONE));
    }

    @Test
    void promisesAreKeptByWholeMembers() {
        run(UnaryOperator.identity(), Members::new);
    }

    private static void run(UnaryOperator<Plan> circumstances, LongFunction<Make> nodes) {
        var deadline = Time.SYSTEM.deadline(PATIENCE);
        for (long seed = 1; !Time.SYSTEM.isPast(deadline); seed++) {
            var chance = new SplittableRandom(seed);
            var plan = circumstances.apply(Plan.of(chance));
            var violation =
                    Seeds.run(plan, nodes.apply(seed), NodeBugs.NONE, chance, false).violation();
            if (violation != null) {
                throw new AssertionError("seed " + seed + ": " + violation.getMessage());
            }
        }
    }
}
