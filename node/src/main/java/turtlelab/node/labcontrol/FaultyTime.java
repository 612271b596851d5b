package turtlelab.node.labcontrol;

import java.time.Instant;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.node.base.TimeSource;

/** Clocks with an injectable offset and drift. The monotonic clock never jumps or goes back. */
final class FaultyTime implements TimeSource {

    private final TimeSource real;
    private volatile long offsetMillis;

    /** Avoids the lock until the first drift. */
    private volatile boolean hasDrifted;

    private double pace = 1;
    private long realBase;
    private long driftedBase;

    FaultyTime(TimeSource real) {
        this.real = real;
    }

    synchronized void set(NodeFaults faults) {
        offsetMillis = faults.offsetMillis();
        if (faults.pace() != pace) {
            hasDrifted = true;
            long now = real.nanos();
            driftedBase = drifted(now);
            realBase = now;
            pace = faults.pace();
        }
    }

    @Override
    public long nanos() {
        long now = real.nanos();
        if (!hasDrifted) {
            return now;
        }
        synchronized (this) {
            return drifted(real.nanos());
        }
    }

    /** The wall clock. It is corrected when a drift ends, as by a time server. */
    @Override
    public Instant now() {
        return real.now().plusMillis(offsetMillis).plusNanos(hasDrifted ? gain(real.nanos()) : 0);
    }

    private long drifted(long now) {
        return driftedBase + (now - realBase) + gain(now);
    }

    private synchronized long gain(long now) {
        return Math.round((now - realBase) * (pace - 1));
    }
}
