package turtlelab.node.maintenance;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * A policy that decides when to compact to which revision, like etcd 3.4's compactors. It has no
 * clock: the caller polls it after each {@link #pollInterval}. Not thread-safe.
 */
public sealed interface AutoCompactor permits PeriodicCompactor, RevisionCompactor {
    /** How long to wait until the next poll. */
    Duration pollInterval();

    /**
     * Decides whether to compact now.
     *
     * @param nanos monotonic
     * @param revision of the store
     * @param isLeader whether this member is the leader; others only track revisions
     * @return the revision to compact to; empty if none is due
     */
    OptionalLong poll(long nanos, long revision, boolean isLeader);

    /** Records that the revision is compacted. Without this call the next poll retries. */
    void compacted(long nanos, long revision);
}
