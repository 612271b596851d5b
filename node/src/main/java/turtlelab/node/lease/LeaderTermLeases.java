package turtlelab.node.lease;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.TimeSource;

/** The lease state of one term in which this member is the leader. */
final class LeaderTermLeases {
    private final long term;
    private final TimeSource time;
    private final LeaseDeadlines deadlines;
    private volatile long confirmedAt;

    /** The revocation that the expiry thread last proposed. */
    private CompletableFuture<?> inFlight = CompletableFuture.completedFuture(true);

    LeaderTermLeases(long term, TimeSource time, Duration window) {
        this.term = term;
        this.time = time;
        this.deadlines = new LeaseDeadlines(time, window);
        this.confirmedAt = time.nanos() - window.toNanos();
    }

    long term() {
        return term;
    }

    LeaseDeadlines deadlines() {
        return deadlines;
    }

    /** Records that a quorum confirmed the leadership as of this clock reading. */
    void confirmed(long nanos) {
        confirmedAt = nanos;
    }

    boolean isConfirmedWithin(Duration span) {
        return time.nanos() - confirmedAt < span.toNanos();
    }

    boolean isExpiring() {
        return !inFlight.isDone();
    }

    void expiring(CompletableFuture<?> proposal) {
        inFlight = proposal;
    }
}
