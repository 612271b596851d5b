package turtlelab.node.grpc.lock;

import java.util.OptionalLong;
import turtlelab.node.lease.queue.Entry;
import turtlelab.node.lease.queue.Queues;
import turtlelab.node.lease.queue.Waiter;

/**
 * A cancellable wait for a lock or an election.
 */
final class Turn {
    private Turn() {}

    /**
 * Like {@link Queues#awaitTurn}, but leaves the queue if the client disconnects.
 */
    static OptionalLong await(Queues queues, Entry.Taken entry, Waiter waiter)
            throws InterruptedException {
        try {
            waiter.stay();
            var turn = queues.awaitTurn(entry, waiter);
            waiter.stay();
            return turn;
        } catch (InterruptedException gone) {
            var _ = queues.leave(entry.place());
            throw gone;
        }
    }
}
