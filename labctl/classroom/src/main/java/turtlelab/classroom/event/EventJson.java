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
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;

/** A codec between events and JSON lines. */
public final class EventJson {
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_ABSENT, Include.ALWAYS))
            .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private EventJson() {}

    public static String write(TimedEvent timedEvent) {
        try {
            var fields = JSON.writeValueAsString(timedEvent.event()).substring(1);
            var head = "{\"type\":\"" + type(timedEvent.event().getClass()) + "\",\"at\":" + timedEvent.at();
            return head + (fields.length() == 1 ? "" : ",") + Printable.escaped(fields);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("events are plain records", e);
        }
    }

    /** Returns empty for a truncated line or an unknown event type. */
    public static Optional<TimedEvent> read(String line) {
        var json = Json.read(line);
        return Stream.of(LabEvent.class.getPermittedSubclasses())
                .filter(eventType -> type(eventType).equals(json.path("type").asText()))
                .findFirst()
                .flatMap(eventType -> event(json, eventType.asSubclass(LabEvent.class)))
                .map(event -> new TimedEvent(json.path("at").asLong(), event));
    }

    private static Optional<LabEvent> event(JsonNode json, Class<? extends LabEvent> eventType) {
        try {
            return Optional.of(JSON.treeToValue(json, eventType));
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    private static String type(Class<?> eventType) {
        return WireNames.of(eventType);
    }
}
