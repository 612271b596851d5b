package turtlelab.features.questions;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import net.serenitybdd.screenplay.Question;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.UseTheV2Api;

/** Questions about v2 keys and the outcome of v2 requests. */
public final class TheV2Key {

    private static final int KEY_NOT_FOUND = 100;

    private TheV2Key() {}

    /** Whether there is such a key, by a quorum read at one turtle. */
    public static Question<Boolean> exists(String key, NodeSpec turtle) {
        return Question.about("whether the v2 key exists").answeredBy(actor -> {
            var read = UseTheV2Api.as(actor).send(turtle, "GET", key, "quorum=true");
            return read.path("errorCode").asInt() != KEY_NOT_FOUND
                    && !node(read).isMissingNode();
        });
    }

    /** The values in a directory, in the order of their keys. */
    public static Question<String> listing(String directory, NodeSpec turtle) {
        return Question.about("the values in the v2 directory").answeredBy(actor -> {
            var form = "sorted=true&quorum=true";
            var listed = UseTheV2Api.as(actor).send(turtle, "GET", directory, form);
            var nodes = node(listed).path("nodes");
            return StreamSupport.stream(nodes.spliterator(), false)
                    .map(node -> node.path("value").asText())
                    .collect(Collectors.joining(", "));
        });
    }

    private static JsonNode node(JsonNode response) {
        if (!response.has("node")) {
            throw new AssertionError("the read failed: " + response);
        }
        return response.path("node");
    }

    /** The value that the watch returned. */
    public static Question<String> watchedWithin(Duration limit) {
        return Question.about("the value of the v2 event")
                .answeredBy(actor -> UseTheV2Api.as(actor).watchedValue(limit));
    }

    /** The outcome of the last request. */
    public static Question<String> lastOutcome() {
        return Question.about("the outcome of the v2 request")
                .answeredBy(actor -> UseTheV2Api.as(actor).lastOutcome());
    }
}
