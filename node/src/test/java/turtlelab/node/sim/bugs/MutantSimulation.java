package turtlelab.node.sim.bugs;

import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import turtlelab.common.fixture.LongTags;
import turtlelab.node.sim.NodeBugs;
import turtlelab.node.sim.NodeStack;
import turtlelab.node.sim.SeedRunner;
import turtlelab.node.sim.SimulationPlan;
import turtlelab.node.sim.member.FullMemberStack;

/**
 * A simulator run for mutation testing: tries seeds until one exposes the bug planted in the node's
 * classes. It is not run on its own; SimulationTest covers the unmodified node.
 */
@Tag(LongTags.MUTATION)
class MutantSimulation {
    private static final int MAX_SEEDS = 1000;

    @Test
    void invariantsHold() {
        run(UnaryOperator.identity(), _ -> NodeStack.core(NodeBugs.NONE));
    }

    @Test
    void invariantsHoldUnderLeaderFaults() {
        run(SimulationPlan::targetingLeader, _ -> NodeStack.core(NodeBugs.NONE));
    }

    @Test
    void invariantsHoldForFullMembers() {
        run(UnaryOperator.identity(), FullMemberStack::new);
    }

    private static void run(UnaryOperator<SimulationPlan> circumstances, LongFunction<NodeStack> nodes) {
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            var plan = circumstances.apply(SimulationPlan.of(random));
            var violation = SeedRunner.run(plan, nodes.apply(seed), NodeBugs.NONE, random, false)
                    .violation();
            if (violation != null) {
                throw new AssertionError("seed " + seed + ": " + violation.getMessage());
            }
        }
    }
}
