package turtlelab.node.sim.member;

import java.io.IOException;
import java.util.function.LongConsumer;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.sim.NodeBackend;

/** One run of a full member. */
final class MemberRun implements NodeBackend.Instance {
    private final LocalReplica replica;
    private final CheckedReplica machine;
    private final LongConsumer durable;

    /**
     * @param durable receives the index up to which the state survives any crash
     */
    MemberRun(
            NodeBackend.StartContext context,
            ReferenceState reference,
            SimulatedWorkers workers,
            LocalReplica replica,
            LongConsumer durable)
            throws IOException {
        this.replica = replica;
        this.machine = new CheckedReplica(context, reference, workers, replica);
        this.durable = durable;
        durable.accept(replica.durableIndex());
    }

    LocalReplica replica() {
        return replica;
    }

    @Override
    public StateMachine machine() {
        return machine;
    }

    @Override
    public long applied() {
        return machine.applied();
    }

    @Override
    public void connect(Consensus engine) {
        replica.connect(engine);
    }

    @Override
    public void tick() {
        durable.accept(replica.durableIndex());
    }

    @Override
    public void close() {
        replica.close();
    }
}
