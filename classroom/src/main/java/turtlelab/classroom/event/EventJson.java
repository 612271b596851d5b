package turtlelab.classroom.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.join.base.Json;
import turtlelab.join.text.Printable;

/**
 * A codec between events and JSON lines.
 */
public final class EventJson {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .addModule(new Jdk8Module())
                    .defaultPropertyInclusion(
                            JsonInclude.Value.construct(Include.NON_ABSENT, Include.ALWAYS))
                    .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
                    .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .build();

    private EventJson() {}

    public static String write(Seen seen) {
        try {
            var fields = JSON.writeValueAsString(seen.event()).substring(1);
            var head = "{\"type\":\"" + type(seen.event().getClass()) + "\",\"at\":" + seen.at();
            return head + (fields.length() == 1 ? "" : ",") + Printable.spelt(fields);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("events are plain records", e);
        }
    }

    /**
 * Returns empty for a truncated line or an unknown event type.
 */
    public static Optional<Seen> read(String line) {
        var json = Json.read(line);
        return Stream.of(Event.class.getPermittedSubclasses())
                .filter(form -> type(form).equals(json.path("type").asText()))
                .findFirst()
                .flatMap(form -> event(json, form.asSubclass(Event.class)))
                .map(event -> new Seen(json.path("at").asLong(), event));
    }

    private static Optional<Event> event(JsonNode json, Class<? extends Event> form) {
        try {
            return Optional.of(JSON.treeToValue(json, form));
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    private static String type(Class<?> form) {
        return WireNames.of(form);
    }
}
