package turtlelab.features.questions;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;

/** Questions about the value of a key. Answers are text, so that a mismatch shows both values. */
public final class TheKeyValue {
    /** The answer for a key that does not exist. */
    public static final String MISSING = "(no value)";

    private TheKeyValue() {}

    /** A linearizable read on any node that can serve it. */
    public static Question<String> of(String key) {
        return Question.about("the value").answeredBy(actor -> answer(readAnywhere(actor, key)));
    }

    private static NodeResult<Optional<String>> readAnywhere(Actor actor, String key) {
        return UseTheApi.as(actor)
                .requests()
                .retry(ClusterRequests.TIMEOUT, it -> it.get(RangeQuery.of(key)));
    }

    /** A read on one node. */
    public static Question<String> at(NodeSpec turtle, RangeQuery query) {
        return Question.about("the value at " + turtle.name())
                .answeredBy(actor -> answer(UseTheApi.as(actor).at(turtle).get(query)));
    }

    private static String answer(NodeResult<Optional<String>> result) {
        return switch (result) {
            case NodeResult.Success<Optional<String>>(var value) -> value.orElse(MISSING);
            case NodeResult.Failure<Optional<String>>(var why) ->
                    "(the read failed: %s)".formatted(why);
        };
    }

    /** The actor's acknowledged writes that these nodes do not return, as "key at node". */
    public static Question<List<String>> lostFrom(List<NodeSpec> turtles) {
        return Question.about("the lost writes")
                .answeredBy(
                        actor ->
                                turtles.stream()
                                        .flatMap(it -> lost(UseTheApi.as(actor), it))
                                        .toList());
    }

    private static Stream<String> lost(UseTheApi client, NodeSpec turtle) {
        var node = client.at(turtle);
        var writes = client.acknowledged();
        if (writes.isEmpty()) {
            throw new IllegalStateException("no put of this client has been acknowledged");
        }
        return writes.entrySet().stream()
                .filter(put -> !Optional.of(put.getValue()).equals(read(node, put.getKey())))
                .map(put -> put.getKey() + " at " + turtle.name());
    }

    private static Optional<String> read(NodeClient node, String key) {
        return ClusterRequests.expect(node.get(RangeQuery.of(key)));
    }
}
