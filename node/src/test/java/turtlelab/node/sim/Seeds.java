package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import turtlelab.node.sim.check.Violation;
import turtlelab.node.sim.check.World;

/**
 * A runner of simulation seeds that can also print a seed's trace.
 */
public final class Seeds {
    private Seeds() {}

    /**
 * The seed alone determines the plan and all randomness.
 */
    public static Result run(long seed, NodeBugs bugs, boolean inWords) {
        var chance = new SplittableRandom(seed);
        return run(Plan.of(chance), chance, bugs, inWords);
    }

    /**
 * Runs a plan, continuing with the generator that drew it.
 */
    public static Result run(Plan plan, SplittableRandom chance, NodeBugs bugs, boolean inWords) {
        return run(plan, Make.core(bugs), bugs, chance, inWords);
    }

    /**
 * The same with another node stack.
 */
    public static Result run(
            Plan plan, Make make, NodeBugs bugs, SplittableRandom chance, boolean inWords) {
        var simulation = new Simulation(plan, make, bugs, chance, inWords);
        Violation violation = null;
        try {
            simulation.run();
        } catch (Violation e) {
            violation = e;
        }
        return new Result(simulation.world(), simulation.describe(), violation);
    }

    /**
 * Replays a seed and returns the events that led to its end.
 */
    public static String report(long seed) {
        var result = run(seed, NodeBugs.NONE, true);
        var lines = new ArrayList<>(result.world().trace().words());
        lines.addAll(result.nodes());
        lines.add("seed " + seed + ": " + result.violation());
        lines.add(
                "repeat: ./mvnw -pl node test -Dtest=SimulationTest -Dsim.first=%d -Dsim.seeds=1"
                        .formatted(seed));
        return "\n" + String.join("\n", lines) + "\n";
    }

    /** How a run ended. */
    public record Result(World world, List<String> nodes, @Nullable Violation violation) {
        long hash() {
            return world.trace().hash();
        }
    }
}
