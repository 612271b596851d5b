package turtlelab.features.tasks;

import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;

/** Tasks that put a value, and record it once it is acknowledged. */
public record PutValue(String key, String value) {

    /** Retries on each node in turn, and fails unless the put is acknowledged in time. */
    public Performable within(Duration limit) {
        return Task.where(
                "{0} puts a key",
                (Actor actor) -> {
                    RunTheLab.as(actor).lab().beforeWriting(key);
                    var api = UseTheApi.as(actor);
                    var _ =
                            ClusterRequests.expect(
                                    api.requests().retry(limit, it -> it.put(key, value)));
                    api.remember(key, value);
                });
    }

    /** Tries once at this node, and does not fail. */
    public Performable at(NodeSpec turtle) {
        return Task.where(
                "{0} tries a put at " + turtle.name(),
                (Actor actor) -> {
                    RunTheLab.as(actor).lab().beforeWriting(key);
                    var api = UseTheApi.as(actor);
                    api.at(turtle)
                            .put(key, value)
                            .toOptional()
                            .ifPresent(_ -> api.remember(key, value));
                });
    }

    /** Deletes a key, with retries. */
    public static Performable delete(String key) {
        return Task.where(
                "{0} deletes a key",
                (Actor actor) -> {
                    RunTheLab.as(actor).lab().beforeWriting(key);
                    var api = UseTheApi.as(actor);
                    api.requests().update(it -> it.keys().delete(key));
                    api.forget(key);
                });
    }
}
