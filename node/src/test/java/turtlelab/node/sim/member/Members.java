package turtlelab.node.sim.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import turtlelab.node.sim.Body;
import turtlelab.node.sim.Clientele;
import turtlelab.node.sim.Cluster;
import turtlelab.node.sim.Make;
import turtlelab.node.sim.check.World;

/**
 * A node stack of full members that share one reference state per run. Every second cluster is restored from a snapshot.
 */
public final class Members implements Make {
    private static final Inheritance INHERITANCE = inheritance();

    private final @Nullable Inheritance inheritance;
    private final Truth truth;

    public Members(long seed) {
        inheritance = seed % 2 == 0 ? INHERITANCE : null;
        truth = inheritance == null ? Truth.ofNothing() : Truth.of(inheritance);
    }

    private static Inheritance inheritance() {
        try {
            return Inheritance.ofSomebody();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Body body(World world, SplittableRandom chance) {
        return new WholeMember(truth, inheritance);
    }

    @Override
    public int pieceBytes() {
        return 4_000;
    }

    @Override
    public Clientele clients(Cluster cluster, World world, SplittableRandom chance) {
        return new Callers(cluster, world, chance, truth);
    }
}
