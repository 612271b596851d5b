package turtlelab.classroom.room.message;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Optional;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Json;

/**
 * A JSON parser for the room's records. It ignores unknown fields, and rejects missing ones unless
 * they are {@link EmptyIfAbsent}.
 */
public final class RoomJson {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private RoomJson() {}

    /**
     * Parses a record.
     *
     * @throws WebException if the text is malformed or exceeds a limit
     */
    public static <T> T read(String text, Class<T> kind) {
        return read(Json.read(text), kind);
    }

    /** The same from a tree. */
    public static <T> T read(JsonNode tree, Class<T> kind) {
        if (!tree.isObject()) {
            throw malformed();
        }
        try {
            return JSON.treeToValue(tree, kind);
        } catch (JsonProcessingException e) {
            throw e.getCause() instanceof WebException cause ? cause : malformed();
        }
    }

    /** Parses a stored line; empty if it is damaged. */
    public static <T> Optional<T> tryRead(String text, Class<T> kind) {
        try {
            return Optional.of(read(text, kind));
        } catch (WebException _) {
            return Optional.empty();
        }
    }

    private static WebException malformed() {
        return new WebException(400, "malformed room message: use the same version of labctl on both sides");
    }
}
