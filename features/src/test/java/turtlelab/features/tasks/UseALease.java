package turtlelab.features.tasks;

import static turtlelab.features.abilities.UseATerminal.Task.KEEPING_ALIVE;

import java.time.Duration;
import java.util.List;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.UseATerminal;

/** Tasks that grant, keep alive and revoke a lease. */
public final class UseALease {

    private UseALease() {}

    /** Grants a lease and attaches these keys. */
    public static Performable of(Duration length, List<String> keys) {
        return Task.where(
                "{0} puts %s under a lease of %s".formatted(keys, length),
                actor -> {
                    var terminal = UseATerminal.as(actor);
                    var seconds = String.valueOf(length.toSeconds());
                    var lease = terminal.run("lease", "grant", seconds).split(" ", -1)[1];
                    keys.forEach(key -> terminal.run("put", key, "here", "--lease=" + lease));
                    terminal.rememberLease(lease);
                });
    }

    public static Performable keptAlive() {
        return Task.where(
                "{0} keeps the lease alive",
                actor -> {
                    var terminal = UseATerminal.as(actor);
                    terminal.begin(KEEPING_ALIVE, "lease", "keep-alive", terminal.lease());
                });
    }

    /** Stops the keepalives. */
    public static Performable abandoned() {
        return Task.where(
                "{0} keeps the lease alive no longer",
                actor -> UseATerminal.as(actor).running(KEEPING_ALIVE).stop());
    }

    public static Performable revoked() {
        return Task.where(
                "{0} gives the lease back",
                actor -> {
                    var terminal = UseATerminal.as(actor);
                    terminal.run("lease", "revoke", terminal.lease());
                });
    }
}
