package turtlelab.labctl.setting;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** A deserializer for {@code settings:} that fails at the first invalid entry. */
final class SettingsDeserializer extends JsonDeserializer<LabSettings> {

    @Override
    public LabSettings deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        if (!parser.isExpectedStartObjectToken()) {
            throw invalid(context, "write flags with their values, such as quota-backend-bytes: 16M");
        }
        var all = new LinkedHashMap<String, String>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            var key = parser.currentName();
            try {
                all.putAll(new LabSettings(Map.of(key, value(parser))).written());
            } catch (IllegalArgumentException e) {
                var failure = context.instantiationException(LabSettings.class, e);
                failure.prependPath(LabSettings.class, key);
                throw failure;
            }
        }
        return new LabSettings(all);
    }

    private static JsonMappingException invalid(DeserializationContext context, String what) {
        return context.instantiationException(LabSettings.class, new IllegalArgumentException(what));
    }

    private static String value(JsonParser parser) throws IOException {
        return switch (parser.nextToken()) {
            case VALUE_NULL -> "";
            case START_OBJECT, START_ARRAY -> throw new IllegalArgumentException("write a single value");
            default -> parser.getText();
        };
    }

    /** The value for a file without settings. */
    @Override
    public LabSettings getNullValue(DeserializationContext context) {
        return LabSettings.NONE;
    }
}
