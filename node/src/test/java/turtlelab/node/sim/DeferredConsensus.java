package turtlelab.node.sim;

import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.engine.EngineEvent;

/** A consensus facade that passes each call to the engine after a short delay. */
record DeferredConsensus(Consumer<EngineEvent> inbox, Supplier<RaftStatus> look) implements Consensus {
    @Override
    public void propose(Bytes command, Consumer<RaftRefusal> refused) {
        inbox.accept(new EngineEvent.Propose(command, refused));
    }

    @Override
    public void propose(MembershipChange change, Bytes context, long term, Consumer<RaftRefusal> refused) {
        inbox.accept(new EngineEvent.ProposeChange(change, context, term, refused));
    }

    @Override
    public void readIndex(ReadCallback callback) {
        inbox.accept(new EngineEvent.ReadIndex(callback));
    }

    @Override
    public void transferLeadership(MemberId to, TransferCallback callback) {
        inbox.accept(new EngineEvent.TransferLeader(to, callback));
    }

    @Override
    public boolean betweenBatches(Runnable task) {
        inbox.accept(new EngineEvent.RunOnApply(task));
        return true;
    }

    @Override
    public RaftStatus status() {
        return look.get();
    }

    @Override
    public void close() {}
}
