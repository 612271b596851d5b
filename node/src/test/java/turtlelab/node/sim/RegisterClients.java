package turtlelab.node.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.state.SimulatedState;

/**
 * Clients that write unique values and read linearizably, at any node. Every response carries a log
 * index, so linearizability is checked by comparing numbers: no response may have a lower index
 * than one that completed before its request.
 */
final class RegisterClients extends SimulatedWorkload {
    private static final int KEYS = 6;

    private final SimulatedCluster cluster;
    private final Map<Long, Write> writes = new HashMap<>();
    private final Map<Long, Long> acknowledged = new HashMap<>();
    private long values;

    RegisterClients(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random) {
        super(cluster, world, random);
        this.cluster = cluster;
    }

    Map<Long, Long> acknowledged() {
        return acknowledged;
    }

    /** A node has applied a value; completes the write that waits for it there. */
    @Override
    void written(SimulatedNode node, long value, long index) {
        var write = writes.get(value);
        if (write != null && write.node == node && write.run == node.run()) {
            writes.remove(value);
            acknowledged.put(value, index);
            world.coverage().count(Fact.WRITES_ACKNOWLEDGED);
            checkResponse("write", write, index);
        }
    }

    @Override
    protected void write(SimulatedNode node, Runnable then) {
        var write = new Write(node, newest(), then);
        var value = ++values;
        writes.put(value, write);
        world.trace().event("client writes %d at n%d", value, node.number());
        node.propose(SimulatedState.command(random.nextInt(KEYS), value), refusal -> rejected(value, refusal));
        world.scheduler().after(TIMEOUT, () -> giveUp(value));
    }

    @Override
    protected void read(SimulatedNode node, Runnable then) {
        var read = new Read(node, newest(), then);
        world.trace().event("client reads at n%d", node.number());
        node.readIndex(read);
        world.scheduler().after(TIMEOUT, read::giveUp);
    }

    @Override
    protected void sendRequest(List<SimulatedNode> nodes) {
        if (random.nextInt(5) < 3) {
            write(pick(nodes), this::scheduleNext);
        } else {
            read(pick(nodes), this::scheduleNext);
        }
    }

    private SimulatedNode pick(List<SimulatedNode> nodes) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private void checkResponse(String what, Request request, long index) {
        var floor = request.floor;
        var older = request instanceof Write ? index <= floor : index < floor;
        if (older) {
            throw new InvariantViolation(
                    Invariant.LINEARIZABLE,
                    "a %s at n%d was answered as of index %d, after an answer as of %d",
                    what,
                    request.node.number(),
                    index,
                    floor);
        }
        recordResponse(index);
        request.over = true;
        world.trace().event(what + " at n%d answered as of %d", request.node.number(), index);
        request.then.run();
    }

    /** A rejected write is in no log; applying it would be a violation. */
    private void rejected(long value, RaftRefusal refusal) {
        cluster.refused(value);
        var write = writes.remove(value);
        if (write != null) {
            world.trace().event("write %d is refused: %s", value, refusal);
            write.then.run();
        }
    }

    private void giveUp(long value) {
        var write = writes.remove(value);
        if (write != null) {
            world.coverage().count(Fact.WRITES_UNKNOWN);
            write.then.run();
        }
    }

    /** A request to a node, and the highest index in any earlier response. */
    private abstract static class Request {
        final SimulatedNode node;
        final int run;
        final long floor;
        final Runnable then;
        boolean over;

        Request(SimulatedNode node, long floor, Runnable then) {
            this.node = node;
            this.run = node.run();
            this.floor = floor;
            this.then = then;
        }
    }

    private static final class Write extends Request {
        Write(SimulatedNode node, long floor, Runnable then) {
            super(node, floor, then);
        }
    }

    private final class Read extends Request implements Consensus.ReadCallback {
        Read(SimulatedNode node, long floor, Runnable then) {
            super(node, floor, then);
        }

        @Override
        public void confirmed(long index) {
            node.whenApplied(index, this::readAt);
        }

        private void readAt(long applied) {
            if (!over) {
                world.coverage().count(node.isLeader() ? Fact.READS_AT_LEADER : Fact.READS_AT_FOLLOWER);
                checkResponse("read", this, applied);
            }
        }

        @Override
        public void refused(RaftRefusal refusal) {
            giveUp();
        }

        void giveUp() {
            if (!over) {
                over = true;
                then.run();
            }
        }
    }
}
