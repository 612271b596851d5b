package turtlelab.features.tasks;

import static turtlelab.features.abilities.UseTheV2Api.parameter;

import net.serenitybdd.screenplay.Performable;
import net.serenitybdd.screenplay.Task;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseTheV2Api;

/** Tasks that send v2 requests to one node and record the outcome. */
public final class V2Tasks {

    private V2Tasks() {}

    public static Performable set(String key, String value, NodeSpec turtle) {
        return send("sets a v2 key", turtle, "PUT", key, parameter("value", value));
    }

    /** Sets a key with a TTL. */
    public static Performable setFor(int seconds, String key, String value, NodeSpec turtle) {
        var form = parameter("value", value) + "&ttl=" + seconds;
        return send("sets a v2 key with a TTL", turtle, "PUT", key, form);
    }

    public static Performable replace(String old, String value, String key, NodeSpec turtle) {
        var form = parameter("prevValue", old) + "&" + parameter("value", value);
        return send("swaps a v2 key", turtle, "PUT", key, form);
    }

    /** Creates an in-order key. */
    public static Performable add(String value, String directory, NodeSpec turtle) {
        var form = parameter("value", value);
        return send("adds an in-order v2 key", turtle, "POST", directory, form);
    }

    public static Performable removeDirectory(String key, NodeSpec turtle) {
        return send("removes a v2 directory", turtle, "DELETE", key, "dir=true");
    }

    public static Performable removeAll(String key, NodeSpec turtle) {
        return send("removes a v2 directory recursively", turtle, "DELETE", key, "recursive=true");
    }

    /** Waits for the next change. */
    public static Performable await(String key, NodeSpec turtle) {
        return Task.where(
                "{0} starts a v2 watch at " + turtle.name(),
                actor -> UseTheV2Api.as(actor).await(turtle, key, ""));
    }

    /** Watches from the last change, which is in the past. */
    public static Performable askForTheLastChange(String key, NodeSpec turtle) {
        return Task.where("{0} starts a v2 watch in the past at " + turtle.name(), actor -> {
            var api = UseTheV2Api.as(actor);
            var node = api.send(turtle, "GET", key, "quorum=true").path("node");
            api.await(turtle, key, "&waitIndex=" + node.path("modifiedIndex").asLong());
        });
    }

    private static Performable send(String what, NodeSpec turtle, String method, String key, String form) {
        return Task.where("{0} %s at %s".formatted(what, turtle.name()), actor -> {
            var _ = UseTheV2Api.as(actor).send(turtle, method, key, form);
        });
    }
}
