package turtlelab.node.maintenance;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * A policy that decides when to compact to which revision, like etcd 3.4's compactors. It has no clock: the caller polls it after each {@link #pause}. Not thread-safe.
 */
public sealed interface CompactionPlan permits PeriodicPlan, RevisionPlan {
    /**
 * How long to wait until the next poll.
 */
    Duration pause();

    /**
 * Decides whether to compact now.
 * @param nanos monotonic
 * @param revision of the store
 * @param leads whether this member is the leader; others only track revisions
 * @return the revision to compact to; empty if none is due
 */
    OptionalLong look(long nanos, long revision, boolean leads);

    /**
 * Records that the revision is compacted. Without this call the next poll retries.
 */
    void compacted(long nanos, long revision);
}
