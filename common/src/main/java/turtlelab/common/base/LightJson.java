package turtlelab.common.base;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A parsed JSON value: map, list, string (numbers too), boolean or absent. It loads far faster than
 * data binding, which would double the time of a short command.
 */
public record LightJson(Optional<Object> value) {

    private static final LightJson NOTHING = new LightJson(Optional.empty());

    /** Returns the absent value. */
    public static LightJson nothing() {
        return NOTHING;
    }

    /** Parses a text; empty if it is not JSON. */
    public static Optional<LightJson> parse(String text) {
        try (var parser = new JsonFactory().createParser(text)) {
            return parser.nextToken() == null ? Optional.empty() : Optional.of(new LightJson(read(parser)));
        } catch (IOException _) { // not JSON
            return Optional.empty();
        }
    }

    private static Optional<Object> read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> Optional.of(object(parser));
            case START_ARRAY -> Optional.of(array(parser));
            case VALUE_TRUE -> Optional.of(true);
            case VALUE_FALSE -> Optional.of(false);
            case VALUE_NULL -> Optional.empty();
            case null, default -> Optional.of(parser.getText());
        };
    }

    private static Map<String, LightJson> object(JsonParser parser) throws IOException {
        var fields = new LinkedHashMap<String, LightJson>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            var name = parser.currentName();
            parser.nextToken();
            fields.put(name, new LightJson(read(parser)));
        }
        return fields;
    }

    private static List<LightJson> array(JsonParser parser) throws IOException {
        var items = new ArrayList<LightJson>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(new LightJson(read(parser)));
        }
        return items;
    }

    /** The field of this name; nothing when there is none. */
    public LightJson at(String name) {
        return value.orElse(null) instanceof Map<?, ?> fields && fields.get(name) instanceof LightJson field
                ? field
                : NOTHING;
    }

    public boolean isObject() {
        return value.orElse(null) instanceof Map<?, ?>;
    }

    public boolean isPresent() {
        return value.isPresent();
    }

    public String text() {
        return value.orElse(null) instanceof String text ? text : "";
    }

    public boolean isTrue() {
        return value.orElse(null) instanceof Boolean flag && flag;
    }

    /** A whole number, 0 when it is none. */
    public long number() {
        return text().matches("-?\\d{1,18}") ? Long.parseLong(text()) : 0;
    }

    public List<LightJson> items() {
        return value.orElse(null) instanceof List<?> items
                ? items.stream().map(LightJson.class::cast).toList()
                : List.of();
    }

    /** The text of each field of an object, in their order. */
    public Map<String, String> textsByName() {
        var texts = new LinkedHashMap<String, String>();
        if (value.orElse(null) instanceof Map<?, ?> fields) {
            fields.keySet()
                    .forEach(name -> texts.put((String) name, at((String) name).text()));
        }
        return texts;
    }

    public List<String> texts() {
        return items().stream().map(LightJson::text).toList();
    }
}
