package turtlelab.node.maintenance;

import java.time.Duration;
import java.util.OptionalLong;

/** A policy that retains a number of revisions. Polled every five minutes. */
public final class RevisionCompactor implements AutoCompactor {
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(5);

    private final long retention;
    private long last;

    public RevisionCompactor(long retention) {
        this.retention = retention;
    }

    @Override
    public Duration pollInterval() {
        return POLL_INTERVAL;
    }

    @Override
    public OptionalLong poll(long nanos, long revision, boolean isLeader) {
        var target = revision - retention;
        return isLeader && target > 0 && target != last ? OptionalLong.of(target) : OptionalLong.empty();
    }

    @Override
    public void compacted(long nanos, long revision) {
        last = revision;
    }
}
