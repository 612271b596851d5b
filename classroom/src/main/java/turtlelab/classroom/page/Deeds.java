package turtlelab.classroom.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import turtlelab.classroom.hand.Deed;
import turtlelab.classroom.hand.Hands;
import turtlelab.classroom.web.Refusal;

/**
 * The HTTP handlers for actions: {@code {"verb": "kill", "words": ["turtle1"], "despite": "…"}}.
 */
record Deeds(Hands hands) {
    void whatIf(JsonNode body, Context http) throws InterruptedException {
        var forecast = hands.whatIf(deed(body));
        var answer = answer(forecast.command());
        answer.put("safe", forecast.safe()).put("sentence", forecast.sentence());
        forecast.without().forEach(answer.putArray("without")::add);
        send(answer, http);
    }

    void perform(JsonNode body, Context http) throws InterruptedException {
        var despite = Optional.ofNullable(body.path("despite").textValue());
        var outcome = hands.perform(deed(body), despite);
        var answer = answer(outcome.command());
        send(answer.put("ending", word(outcome.ending())).put("said", outcome.said()), http);
    }

    private static Deed deed(JsonNode body) {
        var verb =
                Arrays.stream(Deed.Verb.values())
                        .filter(known -> word(known).equals(body.path("verb").textValue()))
                        .findFirst()
                        .orElseThrow(() -> new Refusal(400, "Unknown action."));
        var words = body.path("words");
        if (!words.isArray() || !words.valueStream().allMatch(JsonNode::isTextual)) {
            throw new Refusal(400, "'words' must be a list of strings.");
        }
        try {
            return new Deed(verb, words.valueStream().map(JsonNode::textValue).toList());
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, String.valueOf(e.getMessage()));
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static ObjectNode answer(String command) {
        return JsonNodeFactory.instance.objectNode().put("command", command);
    }

    private static void send(ObjectNode answer, Context http) {
        http.contentType("application/json; charset=utf-8").result(answer.toString());
    }
}
