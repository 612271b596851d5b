package turtlelab.node.sim;

import java.util.SplittableRandom;
import turtlelab.node.sim.check.World;
import turtlelab.node.sim.state.Registers;

/**
 * A factory for the backends and clients of a simulation.
 */
public interface Make {
    /**
 * Simple registers, which are fast and exercise the Raft core.
 */
    static Make core(NodeBugs bugs) {
        return new Make() {
            @Override
            public Body body(World world, SplittableRandom chance) {
                return new Registers(bugs.platter());
            }

            @Override
            public Clientele clients(Cluster cluster, World world, SplittableRandom chance) {
                return new Clients(cluster, world, chance);
            }
        };
    }

    Body body(World world, SplittableRandom chance);

    /**
 * The snapshot chunk size; small enough that a snapshot needs several.
 */
    default int pieceBytes() {
        return 48;
    }

    Clientele clients(Cluster cluster, World world, SplittableRandom chance);
}
