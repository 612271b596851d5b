package turtlelab.node.consensus.threads;

import java.time.Duration;
import turtlelab.node.base.Time;

/**
 * Tells the engine's thread when ticks are due. Most ticks only count, so the thread may sleep
 * through them and make up for them when it wakes: waking is most of what an idle node costs.
 */
final class Metronome {
    /** Longer than from one heartbeat to the next, so that a follower wakes for those alone. */
    static final int LONGEST_REST = 15;

    /** A node that was paused makes up for no more than these, beside those it meant to miss. */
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
     * How long the thread may sleep, in nanoseconds of the machine. Slow time may be quick again at
     * any moment, so it is looked at as often as ticks fall at full speed.
     *
     * @param ticks which tick from now has to come in time; 1 is the next
     */
    long rest(int ticks) {
        missed = Math.clamp(ticks, 1, LONGEST_REST) - 1;
        return time.isSlowed() ? step : next + missed * step - now();
    }

    /** By the time of the cluster; negative when it is overdue. */
    Duration toNextTick() {
        return Duration.ofNanos(next - now());
    }

    private long now() {
        return time.ofCluster().nanos();
    }
}
