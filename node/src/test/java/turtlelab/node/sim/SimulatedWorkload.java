package turtlelab.node.sim;

import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;

/** A group of clients that send requests one after another and check the responses. */
public abstract class SimulatedWorkload {
    /** How long a client waits for a response. */
    protected static final long TIMEOUT = 1_500 * VirtualScheduler.MILLI;

    private static final int COUNT = 5;

    protected final SimulationWorld world;
    protected final SplittableRandom random;
    private final SimulatedCluster cluster;
    private long newest;
    private long responses;
    private boolean busy = true;

    protected SimulatedWorkload(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random) {
        this.cluster = cluster;
        this.world = world;
        this.random = random;
    }

    final void start() {
        for (int client = 0; client < COUNT; client++) {
            world.scheduler().after(random.nextLong(50 * VirtualScheduler.MILLI), this::next);
        }
    }

    /** Sends no new requests; those in flight continue. */
    final void stop() {
        busy = false;
    }

    private void next() {
        if (!busy) {
            return;
        }
        var nodes = cluster.running();
        if (nodes.isEmpty()) {
            scheduleNext();
        } else {
            sendRequest(nodes);
        }
    }

    /** Sends a request to one of these nodes, then calls {@link #scheduleNext}. */
    protected abstract void sendRequest(List<SimulatedNode> nodes);

    protected final void scheduleNext() {
        if (busy) {
            world.scheduler().after(random.nextLong(60 * VirtualScheduler.MILLI), this::next);
        }
    }

    /** Sends a write to a node and calls back on response or timeout. */
    protected abstract void write(SimulatedNode node, Runnable then);

    /** The same for a read. */
    protected abstract void read(SimulatedNode node, Runnable then);

    /** A node has applied a value of the core's registers. */
    void written(SimulatedNode node, long value, long index) {}

    /** Records a response that reflects the state at an index. */
    protected final void recordResponse(long index) {
        newest = Math.max(newest, index);
        responses++;
    }

    /** The highest index in any response. */
    protected final long newest() {
        return newest;
    }

    /** How many requests were answered so far. */
    final long responses() {
        return responses;
    }
}
