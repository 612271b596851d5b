package turtlelab.join.motion;

import java.time.Duration;

/**
 * A mapping from host time to lab time, in nanoseconds. From its start, lab time first runs at full speed and then at the given speed.
 * @param leap how long it runs at full speed first
 * @param since the start, in host time
 * @param reading the lab time at the start
 */
public record Tempo(Pace pace, long leap, long since, long reading) {

    /**
 * A clock paused for this long counts as forgotten and resumes full speed.
 */
    public static final Duration LONGEST_REST = Duration.ofMinutes(10);

    /**
 * The lab time at this host time.
 */
    public long at(long machine) {
        long passed = machine - since;
        return reading + (passed <= leap ? passed : leap + pace.shrink(passed - leap));
    }

    /**
 * The effective speed, regardless of a fast-forward.
 */
    public Pace paceAt(long machine) {
        boolean forgotten = pace == Pace.HAND && machine - since - leap >= LONGEST_REST.toNanos();
        return forgotten ? Pace.FULL : pace;
    }

    public boolean leapsAt(long machine) {
        return machine - since < leap;
    }
}
