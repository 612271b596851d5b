package turtlelab.node.lease.concurrency;

import turtlelab.node.base.Bytes;

/**
 * A key in a lock or election queue, with its create revision.
 *
 * @param prefix the queue's key prefix: its name and a slash
 * @param lease that the key is attached to
 * @param ownLease whether the lease was granted for this key, so that no client keeps it alive
 */
public record LockKey(Bytes prefix, Bytes key, long createRevision, long lease, boolean ownLease) {}
