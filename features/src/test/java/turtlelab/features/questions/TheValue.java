package turtlelab.features.questions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.labctl.client.KeyValueClient.Consistency;
import turtlelab.labctl.client.NodeResult;

/** Questions about the value of a key. */
public final class TheValue {

    private TheValue() {}

    /** A linearizable read on one node; empty if the key is missing or the read fails. */
    public static Question<Optional<String>> of(String key, NodeSpec turtle) {
        return read(key, turtle, Consistency.LINEARIZABLE);
    }

    /** A serializable read on one node, which may be stale. */
    public static Question<Optional<String>> storedOf(String key, NodeSpec turtle) {
        return read(key, turtle, Consistency.SERIALIZABLE);
    }

    private static Question<Optional<String>> read(
            String key, NodeSpec turtle, Consistency consistency) {
        return Question.about("'%s' at %s".formatted(key, turtle.name()))
                .answeredBy(actor -> read(actor, key, turtle, consistency));
    }

    private static Optional<String> read(
            Actor actor, String key, NodeSpec turtle, Consistency consistency) {
        return switch (UseTheApi.as(actor).at(turtle).get(key, consistency)) {
            case NodeResult.Success<Optional<String>>(var value) -> value;
            case NodeResult.Failure<Optional<String>> _ -> Optional.empty();
        };
    }

    /** What was acknowledged to the actor and cannot be read, as "key at turtle". */
    public static Question<List<String>> lostFrom(NodeSpec turtle) {
        return Question.about("what was acknowledged and is gone from " + turtle.name())
                .answeredBy(actor -> lost(UseTheApi.as(actor), turtle));
    }

    /** The same at every turtle of the lab. */
    public static Question<List<String>> lostFromAnywhere() {
        return Question.about("what was acknowledged and is gone")
                .answeredBy(
                        actor ->
                                RunTheLab.as(actor).lab().turtles().stream()
                                        .flatMap(
                                                turtle ->
                                                        lostFrom(turtle).answeredBy(actor).stream())
                                        .toList());
    }

    private static List<String> lost(UseTheApi client, NodeSpec turtle) {
        var there = client.at(turtle).getAll().toOptional().orElse(Map.of());
        return client.acknowledged().entrySet().stream()
                .filter(put -> !put.getValue().equals(there.get(put.getKey())))
                .map(put -> put.getKey() + " at " + turtle.name())
                .toList();
    }
}
