package turtlelab.node.consensus.runtime;

import java.time.Duration;
import turtlelab.node.base.TimeSource;

/**
 * A tick schedule for the engine thread. Most ticks only advance a counter, so the thread may sleep
 * through them and apply them on waking. Wakeups are most of an idle node's CPU cost.
 */
final class RaftTicker {
    /** Longer than from one heartbeat to the next, so that a follower wakes for those alone. */
    static final int MAX_SLEEP_TICKS = 15;

    /** The most ticks applied after a pause, in addition to those skipped on purpose. */
    static final int MAX_LATE_TICKS = 10;

    private final TimeSource time;
    private final long tickNanos;
    private long next;
    private int skipped;

    RaftTicker(TimeSource time, Duration tick) {
        this.time = time;
        this.tickNanos = tick.toNanos();
    }

    /** The first tick is now. */
    void start() {
        next = now();
    }

    /** How many ticks have come since the last call. */
    int due() {
        long now = now();
        if (now - next < 0) {
            return 0;
        }
        int due = (int) Math.min((now - next) / tickNanos + 1, skipped + MAX_LATE_TICKS);
        long after = next + due * tickNanos;
        next = now - after >= 0 ? now + tickNanos : after;
        skipped = 0;
        return due;
    }

    /**
     * Returns how long the thread may sleep, in real nanoseconds. Slow motion may end at any
     * moment, so the thread sleeps as long as it would at normal speed, and at least for a tick.
     *
     * @param ticks the first tick that must be on time; 1 is the next
     */
    long sleepNanos(int ticks) {
        skipped = Math.clamp(ticks, 1, MAX_SLEEP_TICKS) - 1;
        long left = next + skipped * tickNanos - now();
        return time.isSlowed() ? Math.max(tickNanos, left) : left;
    }

    /** The time to the next tick on the cluster clock; negative if overdue. */
    Duration toNextTick() {
        return Duration.ofNanos(next - now());
    }

    private long now() {
        return time.ofCluster().nanos();
    }
}
