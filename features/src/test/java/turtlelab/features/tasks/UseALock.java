package turtlelab.features.tasks;

import static turtlelab.features.abilities.UseATerminal.Task.LOCKING;

import java.time.Duration;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.UseATerminal;

/** Tasks that request and release a lock. */
public final class UseALock {

    private UseALock() {}

    public static Performable requested(String name) {
        return Task.where(
                "{0} asks for the lock '%s'".formatted(name),
                actor -> UseATerminal.as(actor).begin(LOCKING, "lock", name));
    }

    /** Requests the lock from a separate process, which can be killed. */
    public static Performable requestedByChildProcess(String name, Duration missedAfter) {
        var ttl = "--ttl=" + missedAfter.toSeconds();
        return Task.where(
                "{0} asks for the lock '%s'".formatted(name),
                actor -> UseATerminal.as(actor).beginInChildProcess(LOCKING, "lock", name, ttl));
    }

    public static Performable released() {
        return Task.where(
                "{0} gives the lock back", actor -> UseATerminal.as(actor).running(LOCKING).stop());
    }

    /** Kills the requesting process, so it releases nothing. */
    public static Performable requesterKilled() {
        return Task.where("{0} dies", actor -> UseATerminal.as(actor).running(LOCKING).kill());
    }
}
