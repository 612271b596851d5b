package turtlelab.features.tasks;

import java.time.Duration;
import java.util.Map;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.abilities.UseTheApi;

/** Tasks that grant, keep alive and revoke a lease. */
public final class UseALease {

    private UseALease() {}

    /** Grants a lease, and puts these keys with it. */
    public static Performable of(Duration ttl, Map<String, String> values) {
        return Task.where("{0} grants a lease of %d s, and attaches keys".formatted(ttl.toSeconds()), (Actor actor) -> {
            var api = UseTheApi.as(actor);
            values.keySet().forEach(api::beforePut);
            var cluster = api.requests();
            long lease = cluster.call(it -> it.keys().grant(ttl.toSeconds()));
            values.forEach((key, value) -> cluster.update(it -> it.keys().put(key, value, lease)));
            values.forEach((key, value) -> api.remember(key, value, lease));
            UseATerminal.as(actor).rememberLease(Long.toHexString(lease));
        });
    }

    public static Performable keptAlive() {
        return Task.where(
                "{0} keeps the lease alive",
                actor -> {
                    var terminal = UseATerminal.as(actor);
                    terminal.begin(UseATerminal.Task.KEEPALIVE, "lease", "keep-alive", terminal.lease());
                });
    }

    public static Performable abandoned() {
        return Task.where(
                "{0} stops the keepalives",
                actor -> UseATerminal.as(actor)
                        .running(UseATerminal.Task.KEEPALIVE)
                        .stop());
    }

    public static Performable revoked() {
        return Task.where(
                "{0} revokes the lease",
                actor -> {
                    var terminal = UseATerminal.as(actor);
                    terminal.run("lease", "revoke", terminal.lease());
                });
    }
}
