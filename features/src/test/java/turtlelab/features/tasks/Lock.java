package turtlelab.features.tasks;

import static turtlelab.features.abilities.UseATerminal.Task.LOCKING;

import java.time.Duration;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.UseATerminal;

/**
 * Tasks that request and release a lock.
 */
public final class Lock {

    private Lock() {}

    public static Performable askedFor(String name) {
        return Task.where(
                "{0} asks for the lock '%s'".formatted(name),
                actor -> UseATerminal.as(actor).begin(LOCKING, "lock", name));
    }

    /**
 * Requests the lock from a separate process, which can be killed.
 */
    public static Performable askedForApart(String name, Duration missedAfter) {
        var ttl = "--ttl=" + missedAfter.toSeconds();
        return Task.where(
                "{0} asks for the lock '%s'".formatted(name),
                actor -> UseATerminal.as(actor).beginApart(LOCKING, "lock", name, ttl));
    }

    public static Performable givenBack() {
        return Task.where(
                "{0} gives the lock back", actor -> UseATerminal.as(actor).running(LOCKING).stop());
    }

    /**
 * Kills the requesting process, so it releases nothing.
 */
    public static Performable deathOfWhoAsked() {
        return Task.where("{0} dies", actor -> UseATerminal.as(actor).running(LOCKING).kill());
    }
}
