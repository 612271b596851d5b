package turtlelab.node.lease.concurrency;

import turtlelab.node.replica.Outcome;

/** The result of joining a lock or election queue. */
public sealed interface EnqueueResult {
    /**
     * The key is in the queue, perhaps from an earlier call: a lease has one key per queue.
     *
     * @param revision at which the key was created or found
     */
    record Queued(LockKey lockKey, long revision) implements EnqueueResult {}

    /** The write was rejected or not applied, or its outcome is unknown. */
    record Failed(Outcome outcome) implements EnqueueResult {}
}
