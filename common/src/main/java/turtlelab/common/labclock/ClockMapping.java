package turtlelab.common.labclock;

import java.time.Duration;

/**
 * A mapping from host time to lab time, in nanoseconds. From its start, lab time first runs at full
 * speed and then at the given speed.
 *
 * @param fastForward how long it runs at full speed first
 * @param since the start, in host time
 * @param reading the lab time at the start
 * @param isPauseLimited whether a pause ends after {@link #MAX_PAUSE}
 */
public record ClockMapping(ClockSpeed speed, long fastForward, long since, long reading, boolean isPauseLimited) {

    /** A clock paused for this long counts as forgotten and resumes full speed. */
    public static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    /** The lab time at this host time. */
    public long at(long hostNanos) {
        long passed = hostNanos - since;
        if (passed <= fastForward) {
            return reading + passed;
        }
        boolean standsStill = speed == ClockSpeed.HAND && !isPauseLimited;
        return reading + fastForward + (standsStill ? 0 : speed.toLabNanos(passed - fastForward));
    }

    /** The effective speed, regardless of a fast-forward. */
    public ClockSpeed speedAt(long hostNanos) {
        boolean forgotten =
                speed == ClockSpeed.HAND && isPauseLimited && hostNanos - since - fastForward >= MAX_PAUSE.toNanos();
        return forgotten ? ClockSpeed.FULL : speed;
    }

    public boolean isFastForwardingAt(long hostNanos) {
        return hostNanos - since < fastForward;
    }
}
