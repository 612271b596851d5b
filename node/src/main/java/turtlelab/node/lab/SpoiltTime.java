package turtlelab.node.lab;

import java.time.Instant;
import turtlelab.join.hardship.Hardship;
import turtlelab.node.base.Time;

/**
 * Clocks with an injectable offset and drift. The monotonic clock never jumps or goes back.
 */
final class SpoiltTime implements Time {

    private final Time real;
    private volatile long offsetMillis;

    /**
 * Avoids the lock until the first drift.
 */
    private volatile boolean hasDrifted;

    private double pace = 1;
    private long realThen;
    private long ownThen;

    SpoiltTime(Time real) {
        this.real = real;
    }

    synchronized void set(Hardship hardship) {
        offsetMillis = hardship.offsetMillis();
        if (hardship.pace() != pace) {
            hasDrifted = true;
            long now = real.nanos();
            ownThen = own(now);
            realThen = now;
            pace = hardship.pace();
        }
    }

    @Override
    public long nanos() {
        long now = real.nanos();
        if (!hasDrifted) {
            return now;
        }
        synchronized (this) {
            return own(real.nanos());
        }
    }

    /**
 * The wall clock. It is corrected when a drift ends, as by a time server.
 */
    @Override
    public Instant now() {
        return real.now().plusMillis(offsetMillis).plusNanos(hasDrifted ? gain(real.nanos()) : 0);
    }

    private long own(long now) {
        return ownThen + (now - realThen) + gain(now);
    }

    private synchronized long gain(long now) {
        return Math.round((now - realThen) * (pace - 1));
    }
}
