package turtlelab.common.base;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.common.text.Printable;

/** Lenient helpers for untrusted JSON: missing values read as empty. */
public final class Json {
    private static final JsonMapper JSON = new JsonMapper();

    private Json() {}

    /** Parses a text; returns a missing node if it is not JSON. */
    public static JsonNode read(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    /** The texts of an array. */
    public static List<String> texts(JsonNode array) {
        var texts = new ArrayList<String>();
        array.forEach(item -> texts.add(item.asText()));
        return texts;
    }

    /** Any plain object as text, with all control characters escaped. */
    public static String write(Object value) {
        return Printable.escaped(JSON.valueToTree(value).toString());
    }

    /** Indented text, with all control characters in strings escaped. */
    public static String pretty(JsonNode json) {
        return json.toPrettyString().lines().map(Printable::escaped).collect(Collectors.joining("\n"));
    }
}
