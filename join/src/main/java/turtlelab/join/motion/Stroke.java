package turtlelab.join.motion;

import java.time.Duration;
import turtlelab.join.base.Clock;

/**
 * The moments at which all look at a busy lab. They are the same for all processes of a machine:
 * waking up costs more than a look, and what is seen together travels to the page together.
 */
public final class Stroke {
    private static final long PERIOD = Duration.ofMillis(720).toNanos();

    private Stroke() {}

    /** From now to the first one that is at least so far away. */
    public static Duration after(Duration least, Clock machine) {
        return least.plusNanos(Math.floorMod(-machine.nanos() - least.toNanos(), PERIOD));
    }
}
