package turtlelab.node.lease;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.Time;

/**
 * The lease state of one term in which this member is the leader.
 */
final class Reign {
    private final long term;
    private final Time time;
    private final Countdowns countdowns;
    private volatile long confirmedAt;

    /**
 * The revocation that the expiry thread last proposed.
 */
    private CompletableFuture<?> underWay = CompletableFuture.completedFuture(true);

    Reign(long term, Time time, Duration trust) {
        this.term = term;
        this.time = time;
        this.countdowns = new Countdowns(time, trust);
        this.confirmedAt = time.nanos() - trust.toNanos();
    }

    long term() {
        return term;
    }

    Countdowns countdowns() {
        return countdowns;
    }

    /**
 * Records that a quorum confirmed the leadership as of this clock reading.
 */
    void confirmed(long nanos) {
        confirmedAt = nanos;
    }

    boolean isConfirmedWithin(Duration span) {
        return time.nanos() - confirmedAt < span.toNanos();
    }

    boolean isExpiring() {
        return !underWay.isDone();
    }

    void expiring(CompletableFuture<?> proposal) {
        underWay = proposal;
    }
}
