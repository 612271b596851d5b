package turtlelab.node.http.v2.auth;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.JsonTrees;
import turtlelab.node.state.v2.auth.V2Permissions;

/**
 * The JSON body of a user or role request, parsed as leniently as in Go: names in any case, and
 * nulls.
 */
final class AuthBody {

    private final JsonNode root;

    private AuthBody(JsonNode root) {
        this.root = root;
    }

    /** Thrown for invalid JSON or a value of the wrong type. */
    static final class InvalidException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidException() {
            super("invalid JSON or unexpected type", null, false, false);
        }
    }

    static AuthBody read(byte[] body) throws IOException, InvalidException {
        try {
            var root = JsonTrees.<JsonNode, InvalidException>parse(body, tree -> tree);
            if (!(root.isObject() || root.isNull())) {
                throw new InvalidException();
            }
            return new AuthBody(root);
        } catch (JsonProcessingException _) {
            throw new InvalidException();
        }
    }

    /** Empty if absent. */
    String text(String name) throws InvalidException {
        var node = field(root, name);
        return node.isEmpty() ? "" : text(node.get());
    }

    /** Null if absent. */
    @Nullable
    List<String> texts(String name) throws InvalidException {
        return texts(root, name);
    }

    /** Null if absent. */
    @Nullable
    V2Permissions permissions(String name) throws InvalidException {
        var node = field(root, name);
        if (node.isEmpty()) {
            return null;
        }
        var kv = field(object(node.get()), "kv");
        if (kv.isEmpty()) {
            return V2Permissions.NONE;
        }
        var lists = object(kv.get());
        return new V2Permissions(texts(lists, "read"), texts(lists, "write"));
    }

    private static @Nullable List<String> texts(JsonNode object, String name) throws InvalidException {
        var node = field(object, name);
        if (node.isEmpty()) {
            return null;
        }
        if (!node.get().isArray()) {
            throw new InvalidException();
        }
        var texts = new ArrayList<String>();
        for (var each : node.get()) {
            texts.add(each.isNull() ? "" : text(each));
        }
        return texts;
    }

    private static JsonNode object(JsonNode node) throws InvalidException {
        if (!node.isObject()) {
            throw new InvalidException();
        }
        return node;
    }

    private static String text(JsonNode node) throws InvalidException {
        if (!node.isTextual()) {
            throw new InvalidException();
        }
        return node.asText();
    }

    /** The last field of the name that is not null. */
    private static Optional<JsonNode> field(JsonNode object, String name) {
        return object.properties().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .filter(value -> !value.isNull())
                .reduce((_, last) -> last);
    }
}
