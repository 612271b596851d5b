package turtlelab.join.motion;

import java.time.Duration;

/**
 * The time of a lab as a function of the machine's, in nanoseconds: from one moment on it leaps at
 * full speed, then it keeps its pace.
 *
 * @param leap how long it runs at full speed first
 * @param since by the machine's clock
 * @param reading of the lab's clock at that moment
 */
public record Tempo(Pace pace, long leap, long since, long reading) {

    /** A clock that stands for so long was forgotten, and runs at full speed again. */
    public static final Duration LONGEST_REST = Duration.ofMinutes(10);

    /** What the lab's clock shows when the machine's shows this. */
    public long at(long machine) {
        long passed = machine - since;
        return reading + (passed <= leap ? passed : leap + pace.shrink(passed - leap));
    }

    /** The pace in force; a leap does not change it. */
    public Pace paceAt(long machine) {
        boolean forgotten = pace == Pace.HAND && machine - since - leap >= LONGEST_REST.toNanos();
        return forgotten ? Pace.FULL : pace;
    }

    public boolean leapsAt(long machine) {
        return machine - since < leap;
    }
}
