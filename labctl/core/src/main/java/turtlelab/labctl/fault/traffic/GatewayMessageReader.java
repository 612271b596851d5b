package turtlelab.labctl.fault.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.Objects;

/** A lenient reader of the gateway's JSON as protobuf messages. The server decides what is valid. */
final class GatewayMessageReader {
    private GatewayMessageReader() {}

    /** Throws {@link IllegalArgumentException} for a value that does not fit its field. */
    static Message read(JsonNode json, Message.Builder builder) {
        for (var field : builder.getDescriptorForType().getFields()) {
            var value = json.path(json.has(field.getName()) ? field.getName() : field.getJsonName());
            if (field.isRepeated()) {
                value.forEach(it -> builder.addRepeatedField(field, readValue(it, field, builder)));
            } else if (!value.isMissingNode() && !value.isNull()) {
                builder.setField(field, readValue(value, field, builder));
            }
        }
        return builder.build();
    }

    private static Object readValue(JsonNode json, FieldDescriptor field, Message.Builder parent) {
        return switch (field.getJavaType()) {
            case MESSAGE -> read(json, parent.newBuilderForField(field));
            case BYTE_STRING ->
                ByteString.copyFrom(Base64.getMimeDecoder()
                        .decode(json.asText().replace('-', '+').replace('_', '/')));
            case STRING -> json.asText();
            case BOOLEAN -> json.asBoolean();
            case LONG -> json.asLong();
            case INT -> json.asInt();
            case ENUM ->
                Objects.requireNonNullElseGet(
                        field.getEnumType().findValueByName(json.asText()),
                        () -> Objects.requireNonNullElse(
                                field.getEnumType().findValueByNumber(json.asInt()),
                                field.getEnumType().getValues().getFirst()));
            case FLOAT, DOUBLE -> throw new IllegalArgumentException("etcd's schema has no fractions");
        };
    }
}
