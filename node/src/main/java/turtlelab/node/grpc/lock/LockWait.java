package turtlelab.node.grpc.lock;

import java.util.OptionalLong;
import turtlelab.node.lease.concurrency.EnqueueResult;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.lease.concurrency.LockWaiter;

/** A cancellable wait for a lock or an election. */
final class LockWait {
    private LockWait() {}

    /** Like {@link LockQueues#awaitTurn}, but leaves the queue if the client disconnects. */
    static OptionalLong await(LockQueues queues, EnqueueResult.Queued entry, LockWaiter waiter)
            throws InterruptedException {
        try {
            waiter.checkCancelled();
            var turn = queues.awaitTurn(entry, waiter);
            waiter.checkCancelled();
            return turn;
        } catch (InterruptedException cancelled) {
            var _ = queues.leave(entry.lockKey());
            throw cancelled;
        }
    }
}
