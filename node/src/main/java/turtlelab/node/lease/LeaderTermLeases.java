package turtlelab.node.lease;

import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.TimeSource;

/** The lease state of one term in which this member is the leader. */
final class LeaderTermLeases {
    private final long term;

    private final LeaseDeadlines deadlines;

    /** The revocation that the expiry thread last proposed. */
    private CompletableFuture<?> inFlight = CompletableFuture.completedFuture(true);

    LeaderTermLeases(long term, TimeSource time) {
        this.term = term;

        this.deadlines = new LeaseDeadlines(time);
    }

    long term() {
        return term;
    }

    LeaseDeadlines deadlines() {
        return deadlines;
    }

    boolean isExpiring() {
        return !inFlight.isDone();
    }

    void expiring(CompletableFuture<?> proposal) {
        inFlight = proposal;
    }
}
