package turtlelab.node.sim;

import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.sim.check.Scheduler;
import turtlelab.node.sim.check.World;

/**
 * A group of clients that send requests one after another and check the responses.
 */
public abstract class Clientele {
    /**
 * How long a client waits for a response.
 */
    protected static final long PATIENCE = 1_500 * Scheduler.MILLI;

    private static final int COUNT = 5;

    protected final World world;
    protected final SplittableRandom chance;
    private final Cluster cluster;
    private long newest;
    private long answers;
    private boolean busy = true;

    protected Clientele(Cluster cluster, World world, SplittableRandom chance) {
        this.cluster = cluster;
        this.world = world;
        this.chance = chance;
    }

    final void start() {
        for (int client = 0; client < COUNT; client++) {
            world.scheduler().after(chance.nextLong(50 * Scheduler.MILLI), this::next);
        }
    }

    /**
 * Sends no new requests; those in flight continue.
 */
    final void stop() {
        busy = false;
    }

    private void next() {
        if (!busy) {
            return;
        }
        var nodes = cluster.running();
        if (nodes.isEmpty()) {
            again();
        } else {
            ask(nodes);
        }
    }

    /**
 * Sends a request to one of these nodes, then calls {@link #again}.
 */
    protected abstract void ask(List<SimulatedNode> nodes);

    protected final void again() {
        if (busy) {
            world.scheduler().after(chance.nextLong(60 * Scheduler.MILLI), this::next);
        }
    }

    /**
 * Sends a write to a node and calls back on response or timeout.
 */
    protected abstract void write(SimulatedNode node, Runnable then);

    /**
 * The same for a read.
 */
    protected abstract void read(SimulatedNode node, Runnable then);

    /** A node has applied a value of the core's registers. */
    void written(SimulatedNode node, long value, long index) {}

    /**
 * Records a response that reflects the state at an index.
 */
    protected final void answered(long index) {
        newest = Math.max(newest, index);
        answers++;
    }

    /**
 * The highest index in any response.
 */
    protected final long newest() {
        return newest;
    }

    /** How many requests were answered so far. */
    final long answers() {
        return answers;
    }
}
