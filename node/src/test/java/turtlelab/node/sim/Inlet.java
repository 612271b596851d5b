package turtlelab.node.sim;

import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.Status;
import turtlelab.node.consensus.engine.Event;

/**
 * A consensus facade that passes each call to the engine after a short delay.
 */
record Inlet(Consumer<Event> inbox, Supplier<Status> look) implements Consensus {
    @Override
    public void propose(Bytes command, Consumer<Refusal> refused) {
        inbox.accept(new Event.Propose(command, refused));
    }

    @Override
    public void propose(
            MembershipChange change, Bytes context, long term, Consumer<Refusal> refused) {
        inbox.accept(new Event.ProposeChange(change, context, term, refused));
    }

    @Override
    public void readPoint(ReadAnswer answer) {
        inbox.accept(new Event.AskRead(answer));
    }

    @Override
    public void transferLeadership(MemberId to, TransferAnswer answer) {
        inbox.accept(new Event.AskTransfer(to, answer));
    }

    @Override
    public boolean betweenBatches(Runnable errand) {
        inbox.accept(new Event.Errand(errand));
        return true;
    }

    @Override
    public Status status() {
        return look.get();
    }

    @Override
    public void close() {}
}
