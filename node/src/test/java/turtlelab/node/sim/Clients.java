package turtlelab.node.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.sim.check.Evidence.Fact;
import turtlelab.node.sim.check.Violation;
import turtlelab.node.sim.check.Violation.Promise;
import turtlelab.node.sim.check.World;
import turtlelab.node.sim.state.SimulatedState;

/**
 * Clients that write unique values and read linearizably, at any node. Every response carries a log index, so linearizability is checked by comparing numbers: no response may have a lower index than one that completed before its request.
 */
final class Clients extends Clientele {
    private static final int KEYS = 6;

    private final Cluster cluster;
    private final Map<Long, Write> writes = new HashMap<>();
    private final Map<Long, Long> acknowledged = new HashMap<>();
    private long values;

    Clients(Cluster cluster, World world, SplittableRandom chance) {
        super(cluster, world, chance);
        this.cluster = cluster;
    }

    Map<Long, Long> acknowledged() {
        return acknowledged;
    }

    /**
 * A node has applied a value; completes the write that waits for it there.
 */
    @Override
    void written(SimulatedNode node, long value, long index) {
        var write = writes.get(value);
        if (write != null && write.node == node && write.run == node.run()) {
            writes.remove(value);
            acknowledged.put(value, index);
            world.evidence().count(Fact.WRITES_ACKNOWLEDGED);
            answered("write", write, index);
        }
    }

    @Override
    protected void write(SimulatedNode node, Runnable then) {
        var write = new Write(node, newest(), then);
        var value = ++values;
        writes.put(value, write);
        world.trace().event("client writes %d at n%d", value, node.number());
        node.propose(
                SimulatedState.command(chance.nextInt(KEYS), value),
                refusal -> gone(value, refusal));
        world.scheduler().after(PATIENCE, () -> giveUp(value));
    }

    @Override
    protected void read(SimulatedNode node, Runnable then) {
        var read = new Read(node, newest(), then);
        world.trace().event("client reads at n%d", node.number());
        node.readPoint(read);
        world.scheduler().after(PATIENCE, read::giveUp);
    }

    @Override
    protected void ask(List<SimulatedNode> nodes) {
        if (chance.nextInt(5) < 3) {
            write(pick(nodes), this::again);
        } else {
            read(pick(nodes), this::again);
        }
    }

    private SimulatedNode pick(List<SimulatedNode> nodes) {
        return nodes.get(chance.nextInt(nodes.size()));
    }

    private void answered(String what, Question question, long index) {
        var floor = question.floor;
        var older = question instanceof Write ? index <= floor : index < floor;
        if (older) {
            throw new Violation(
                    Promise.LINEARIZABLE,
                    "a %s at n%d was answered as of index %d, after an answer as of %d",
                    what,
                    question.node.number(),
                    index,
                    floor);
        }
        answered(index);
        question.over = true;
        world.trace().event(what + " at n%d answered as of %d", question.node.number(), index);
        question.then.run();
    }

    /**
 * A rejected write is in no log; applying it would be a violation.
 */
    private void gone(long value, Refusal refusal) {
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
            world.evidence().count(Fact.WRITES_UNKNOWN);
            write.then.run();
        }
    }

    /**
 * A request to a node, and the highest index in any earlier response.
 */
    private abstract static class Question {
        final SimulatedNode node;
        final int run;
        final long floor;
        final Runnable then;
        boolean over;

        Question(SimulatedNode node, long floor, Runnable then) {
            this.node = node;
            this.run = node.run();
            this.floor = floor;
            this.then = then;
        }
    }

    private static final class Write extends Question {
        Write(SimulatedNode node, long floor, Runnable then) {
            super(node, floor, then);
        }
    }

    private final class Read extends Question implements Consensus.ReadAnswer {
        Read(SimulatedNode node, long floor, Runnable then) {
            super(node, floor, then);
        }

        @Override
        public void confirmed(long index) {
            node.whenApplied(index, this::look);
        }

        private void look(long applied) {
            if (!over) {
                world.evidence()
                        .count(node.leads() ? Fact.READS_AT_LEADER : Fact.READS_AT_FOLLOWER);
                answered("read", this, applied);
            }
        }

        @Override
        public void refused(Refusal refusal) {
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
