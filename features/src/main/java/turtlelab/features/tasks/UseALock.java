package turtlelab.features.tasks;

import java.time.Duration;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.UseATerminal;

/** Tasks that request and release a lock. */
public final class UseALock {
    private static final UseATerminal.Task LOCK = UseATerminal.Task.LOCK;
    private static final String JSON = "--write-out=json";

    private UseALock() {}

    public static Performable requested(String name) {
        return Task.where("{0} requests a lock", actor -> UseATerminal.as(actor).begin(LOCK, "lock", JSON, "--", name));
    }

    /** Requests the lock from a separate process, which can be killed. */
    public static Performable requestedByChildProcess(String name, Duration ttl) {
        var flag = "--ttl=" + ttl.toSeconds();
        return Task.where(
                "{0} requests a lock",
                actor -> UseATerminal.as(actor).beginInChildProcess(LOCK, "lock", JSON, flag, "--", name));
    }

    public static Performable released() {
        return Task.where(
                "{0} releases the lock",
                actor -> UseATerminal.as(actor).running(LOCK).stop());
    }

    /** Kills the requesting process, so it releases nothing. */
    public static Performable requesterKilled() {
        return Task.where(
                "{0} crashes", actor -> UseATerminal.as(actor).running(LOCK).kill());
    }
}
