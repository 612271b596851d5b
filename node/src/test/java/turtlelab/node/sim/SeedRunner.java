package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.SimulationWorld;

/** A runner of simulation seeds that can also print a seed's trace. */
public final class SeedRunner {
    private SeedRunner() {}

    /** The seed alone determines the plan and all randomness. */
    public static Result run(long seed, NodeBugs bugs, boolean verbose) {
        var random = new SplittableRandom(seed);
        return run(SimulationPlan.of(random), random, bugs, verbose);
    }

    /** Runs a plan, continuing with the generator that drew it. */
    public static Result run(SimulationPlan plan, SplittableRandom random, NodeBugs bugs, boolean verbose) {
        return run(plan, NodeStack.core(bugs), bugs, random, verbose);
    }

    /** The same with another node stack. */
    public static Result run(
            SimulationPlan plan, NodeStack stack, NodeBugs bugs, SplittableRandom random, boolean verbose) {
        var simulation = new Simulation(plan, stack, bugs, random, verbose);
        InvariantViolation violation = null;
        try {
            simulation.run();
        } catch (InvariantViolation e) {
            violation = e;
        }
        return new Result(simulation.world(), simulation.describe(), violation);
    }

    /** Replays a seed and returns the events that led to its end. */
    public static String report(long seed) {
        var result = run(seed, NodeBugs.NONE, true);
        var lines = new ArrayList<>(result.world().trace().lines());
        lines.addAll(result.nodes());
        lines.add("seed " + seed + ": " + result.violation());
        lines.add(
                "repeat: ./mvnw -pl node -am test -Dtest=SimulationTest -Dsim.first=%d -Dsim.seeds=1".formatted(seed));
        return "\n" + String.join("\n", lines) + "\n";
    }

    /** How a run ended. */
    public record Result(
            SimulationWorld world,
            List<String> nodes,
            @Nullable InvariantViolation violation) {
        long hash() {
            return world.trace().hash();
        }
    }
}
