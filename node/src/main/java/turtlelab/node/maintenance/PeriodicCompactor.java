package turtlelab.node.maintenance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.OptionalLong;

/**
 * A policy that retains the history of a period. It samples the revision ten times per period, or
 * per hour if the period is longer. Once per period or hour it compacts to the revision sampled a
 * period ago.
 */
public final class PeriodicCompactor implements AutoCompactor {
    private static final Duration MAX_INTERVAL = Duration.ofHours(1);
    private static final int SAMPLES_PER_INTERVAL = 10;

    private final Duration interval;
    private final Duration pollInterval;
    private final int maxSamples;
    private final ArrayDeque<Long> revisions = new ArrayDeque<>();
    private long since;
    private Duration wait;

    /** Starts at a clock reading and a store revision. */
    public PeriodicCompactor(Duration period, long nanos, long revision) {
        this.interval = period.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : period;
        this.pollInterval = interval.dividedBy(SAMPLES_PER_INTERVAL);
        this.maxSamples = Math.toIntExact(period.dividedBy(pollInterval)) + 1;
        this.since = nanos;
        this.wait = period;
        revisions.add(revision);
    }

    @Override
    public Duration pollInterval() {
        return pollInterval;
    }

    @Override
    public OptionalLong poll(long nanos, long revision, boolean isLeader) {
        var due = isLeader && nanos - since >= wait.toNanos();
        if (due) {
            wait = interval; // The first one waits for the whole period.
        }
        var oldest = revisions.getFirst();
        revisions.addLast(revision);
        if (revisions.size() > maxSamples) {
            revisions.removeFirst();
        }
        return due ? OptionalLong.of(oldest) : OptionalLong.empty();
    }

    @Override
    public void compacted(long nanos, long revision) {
        since = nanos;
    }
}
