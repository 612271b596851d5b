package turtlelab.node.sim;

import java.util.SplittableRandom;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.state.RegisterBackend;

/** A factory for the backends and clients of a simulation. */
public interface NodeStack {
    /** Simple registers, which are fast and exercise the Raft core. */
    static NodeStack core(NodeBugs bugs) {
        return new NodeStack() {
            @Override
            public NodeBackend backend(SimulationWorld world, SplittableRandom random) {
                return new RegisterBackend(bugs.stateDisk());
            }

            @Override
            public SimulatedWorkload clients(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random) {
                return new RegisterClients(cluster, world, random);
            }
        };
    }

    NodeBackend backend(SimulationWorld world, SplittableRandom random);

    /** The snapshot chunk size; small enough that a snapshot needs several. */
    default int chunkBytes() {
        return 48;
    }

    SimulatedWorkload clients(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random);
}
