package turtlelab.node.consensus.threads;

import java.time.Duration;
import turtlelab.node.base.Time;

/**
 * A tick schedule for the engine thread. Most ticks only advance a counter, so the thread may sleep through them and apply them on waking. Wakeups are most of an idle node's CPU cost.
 */
final class Metronome {
    /** Longer than from one heartbeat to the next, so that a follower wakes for those alone. */
    static final int LONGEST_REST = 15;

    /**
 * The most ticks applied after a pause, in addition to those skipped on purpose.
 */
    static final int MOST_LATE = 10;

    private final Time time;
    private final long step;
    private long next;
    private int missed;

    Metronome(Time time, Duration tick) {
        this.time = time;
        this.step = tick.toNanos();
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
        int due = (int) Math.min((now - next) / step + 1, missed + MOST_LATE);
        long after = next + due * step;
        next = now - after >= 0 ? now + step : after;
        missed = 0;
        return due;
    }

    /**
 * Returns how long the thread may sleep, in real nanoseconds. Slow motion may end at any moment, so it is polled at the normal tick rate.
 * @param ticks the first tick that must be on time; 1 is the next
 */
    long rest(int ticks) {
        missed = Math.clamp(ticks, 1, LONGEST_REST) - 1;
        return time.isSlowed() ? step : next + missed * step - now();
    }

    /**
 * The time to the next tick on the cluster clock; negative if overdue.
 */
    Duration toNextTick() {
        return Duration.ofNanos(next - now());
    }

    private long now() {
        return time.ofCluster().nanos();
    }
}
