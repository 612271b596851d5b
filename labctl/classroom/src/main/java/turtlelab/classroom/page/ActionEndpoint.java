package turtlelab.classroom.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.action.LabAction;
import turtlelab.classroom.web.WebException;

/**
 * The HTTP handlers for actions: {@code {"verb": "kill", "words": ["turtle1"], "despite": "…"}}.
 */
record ActionEndpoint(ActionExecutor hands) {
    void preview(JsonNode body, Context http) throws InterruptedException {
        var forecast = hands.preview(action(body));
        var response = response(forecast.command());
        response.put("safe", forecast.safe()).put("sentence", forecast.sentence());
        forecast.without().forEach(response.putArray("without")::add);
        send(response, http);
    }

    void perform(JsonNode body, Context http) throws InterruptedException {
        var despite = Optional.ofNullable(body.path("despite").textValue());
        var outcome = hands.perform(action(body), despite);
        var response = response(outcome.command());
        send(response.put("ending", wireName(outcome.ending())).put("said", outcome.said()), http);
    }

    private static LabAction action(JsonNode body) {
        var type = Arrays.stream(LabAction.Type.values())
                .filter(known -> wireName(known).equals(body.path("verb").textValue()))
                .findFirst()
                .orElseThrow(() -> new WebException(400, "Unknown action."));
        var words = body.path("words");
        if (!words.isArray() || !words.valueStream().allMatch(JsonNode::isTextual)) {
            throw new WebException(400, "'words' must be a list of strings.");
        }
        try {
            return new LabAction(
                    type, words.valueStream().map(JsonNode::textValue).toList());
        } catch (IllegalArgumentException e) {
            throw new WebException(400, String.valueOf(e.getMessage()));
        }
    }

    private static String wireName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static ObjectNode response(String command) {
        return JsonNodeFactory.instance.objectNode().put("command", command);
    }

    private static void send(ObjectNode response, Context http) {
        http.contentType("application/json; charset=utf-8").result(response.toString());
    }
}
