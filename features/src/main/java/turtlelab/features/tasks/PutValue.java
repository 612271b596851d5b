package turtlelab.features.tasks;

import java.time.Duration;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Question;
import net.serenitybdd.screenplay.Task;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;

/** Tasks that put a value, and record it once it is acknowledged. */
public record PutValue(String key, String value) {

    /** Retries on each node in turn, and fails unless the put is acknowledged. */
    public Performable anywhere() {
        return Task.where(
                "{0} puts a key",
                (Actor actor) -> {
                    var api = UseTheApi.as(actor);
                    api.beforePut(key);
                    var _ = api.requests().call(it -> it.keys().put(key, value, 0));
                    api.remember(key, value, 0);
                });
    }

    /**
     * Tries once at the node that is first to serve a read; returns whether it was acknowledged.
     */
    public Question<Boolean> isAcknowledged() {
        return Question.about("whether the put is acknowledged").answeredBy(actor -> {
            var api = UseTheApi.as(actor);
            api.beforePut(key);
            var _ = ClusterRequests.expect(
                    api.at(api.requests().healthyNode(Duration.ZERO)).put(key, value));
            api.remember(key, value, 0);
            return true;
        });
    }

    /** Tries once at this node, and does not fail. */
    public Performable at(NodeSpec turtle) {
        return Task.where("{0} tries a put at " + turtle.name(), (Actor actor) -> {
            var api = UseTheApi.as(actor);
            api.beforePut(key);
            api.at(turtle).put(key, value).toOptional().ifPresent(_ -> api.remember(key, value, 0));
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
