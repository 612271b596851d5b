package turtlelab.node.sim.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import turtlelab.node.sim.NodeBackend;
import turtlelab.node.sim.NodeStack;
import turtlelab.node.sim.SimulatedCluster;
import turtlelab.node.sim.SimulatedWorkload;
import turtlelab.node.sim.check.SimulationWorld;

/**
 * A node stack of full members that share one reference state per run. Every second cluster is
 * restored from a snapshot.
 */
public final class FullMemberStack implements NodeStack {
    private static final RestoredSnapshot SNAPSHOT = snapshot();

    private final @Nullable RestoredSnapshot snapshot;
    private final ReferenceState reference;

    public FullMemberStack(long seed) {
        snapshot = seed % 2 == 0 ? SNAPSHOT : null;
        reference = snapshot == null ? ReferenceState.empty() : ReferenceState.of(snapshot);
    }

    private static RestoredSnapshot snapshot() {
        try {
            return RestoredSnapshot.sample();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public NodeBackend backend(SimulationWorld world, SplittableRandom random) {
        return new FullMember(reference, snapshot);
    }

    @Override
    public int chunkBytes() {
        return 4_000;
    }

    @Override
    public SimulatedWorkload clients(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random) {
        return new MemberClients(cluster, world, random, reference);
    }
}
