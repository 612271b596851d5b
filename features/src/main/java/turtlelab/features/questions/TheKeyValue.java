package turtlelab.features.questions;

import java.time.Duration;
import java.util.Optional;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.labctl.client.NodeResult;

/** Questions about the value of a key. Answers are text, so that a mismatch shows both values. */
public final class TheKeyValue {
    /** The answer for a key that does not exist. */
    public static final String MISSING = "(no value)";

    private TheKeyValue() {}

    /** A linearizable read on any node that can serve it within this time. */
    public static Question<String> of(String key, Duration limit) {
        return Question.about("the value")
                .answeredBy(actor -> record(
                        UseTheApi.as(actor),
                        UseTheApi.as(actor).requests().race(limit, it -> it.get(RangeQuery.of(key)))));
    }

    /** A read on one node. */
    public static Question<String> at(NodeSpec turtle, RangeQuery query) {
        return Question.about("the value at " + turtle.name())
                .answeredBy(actor -> record(
                        UseTheApi.as(actor), UseTheApi.as(actor).at(turtle).get(query)));
    }

    private static String record(UseTheApi client, NodeResult<Optional<String>> result) {
        return client.recordRead(
                switch (result) {
                    case NodeResult.Success<Optional<String>>(var value) -> value.orElse(MISSING);
                    case NodeResult.Failure<Optional<String>>(var why) -> "(the read failed: %s)".formatted(why);
                });
    }
}
