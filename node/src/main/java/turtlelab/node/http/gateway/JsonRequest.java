package turtlelab.node.http.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.JsonTrees;
import turtlelab.node.grpc.EtcdError;

/**
 * A parser for gateway requests that accepts exactly what etcd does: names in either case style
 * (camel case wins if both are present), numbers as numbers or text, enums by name or number, bytes
 * in standard padded base64 or as an array. Unknown fields and anything after the first value are
 * ignored; an empty body is an empty message. Protobuf's own parser accepts more (URL-safe base64).
 */
final class JsonRequest {

    private JsonRequest() {}

    /** Reads a body into a message of the method's request type. */
    static <Q extends Message> Q read(byte[] body, MethodDescriptor<Q, ?> method) throws BadJsonException {
        try {
            return JsonTrees.parse(body, tree -> read(tree, method));
        } catch (JsonTrees.TooLargeException _) {
            throw new BadJsonException(EtcdError.TOO_MANY_ELEMENTS);
        } catch (JsonEOFException _) {
            throw new BadJsonException("unexpected EOF");
        } catch (JsonProcessingException e) {
            throw new BadJsonException(JsonTrees.describe(e));
        } catch (IOException e) {
            throw new BadJsonException(String.valueOf(e.getMessage()));
        }
    }

    /** Converts parsed JSON to a message of the method's request type. */
    @SuppressWarnings("unchecked") // A prototype builds messages of its own type.
    static <Q extends Message> Q read(JsonNode node, MethodDescriptor<Q, ?> method) throws BadJsonException {
        var marshaller = (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
        var prototype = marshaller.getMessagePrototype();
        if (prototype == null) {
            throw new IllegalStateException(method.getFullMethodName() + " has no prototype");
        }
        var into = prototype.newBuilderForType();
        if (!node.isMissingNode() && !node.isNull()) {
            fill(into, node);
        }
        return (Q) into.build();
    }

    private static void fill(Message.Builder into, JsonNode object) throws BadJsonException {
        if (!object.isObject()) {
            throw mismatch(object, "map[string]json.RawMessage");
        }
        for (var entry : object.properties()) {
            var name = entry.getKey();
            var value = entry.getValue();
            var field = field(into.getDescriptorForType(), name);
            if (value.isNull() || isOverridden(field, name, object)) {
                continue;
            }
            if (field != null) {
                set(into, field, value);
            }
        }
    }

    /** Whether the field is also present under its camel case name, which wins. */
    private static boolean isOverridden(@Nullable FieldDescriptor field, String name, JsonNode object) {
        return field != null && !name.equals(field.getJsonName()) && object.has(field.getJsonName());
    }

    private static @Nullable FieldDescriptor field(Descriptor type, String name) {
        var field = type.findFieldByName(name);
        if (field != null) {
            return field;
        }
        return type.getFields().stream()
                .filter(candidate -> candidate.getJsonName().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static void set(Message.Builder into, FieldDescriptor field, JsonNode value) throws BadJsonException {
        if (!field.isRepeated()) {
            into.setField(field, value(into, field, value));
            return;
        }
        if (!value.isArray()) {
            throw field.getJavaType() == JavaType.ENUM && value.isTextual()
                    ? new BadJsonException("invalid target \"slice\" for enum " + goName(field))
                    : mismatch(value, "[]json.RawMessage");
        }
        for (var element : value) {
            var isNull = element.isNull();
            into.addRepeatedField(field, isNull ? zeroValue(into, field) : value(into, field, element));
        }
    }

    /** Go's value for a null array element. For a message, Go's value crashes the process. */
    private static Object zeroValue(Message.Builder parent, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> parent.newBuilderForField(field).build();
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(0);
            default -> "";
        };
    }

    private static Object value(Message.Builder parent, FieldDescriptor field, JsonNode value) throws BadJsonException {
        return switch (field.getJavaType()) {
            case MESSAGE -> {
                var nested = parent.newBuilderForField(field);
                fill(nested, value);
                yield nested.build();
            }
            case BYTE_STRING -> JsonBytes.read(value);
            case STRING -> {
                if (!value.isTextual()) {
                    throw mismatch(value, "string");
                }
                yield value.textValue();
            }
            case BOOLEAN -> {
                if (!value.isBoolean()) {
                    throw mismatch(value, "bool");
                }
                yield value.booleanValue();
            }
            case ENUM -> enumValue(field, value);
            case LONG -> JsonNumber.read(value, goName(field)).longValue();
            case INT -> JsonNumber.read(value, goName(field)).intValue();
            case FLOAT, DOUBLE -> throw mismatch(value, "a number that etcd does not use");
        };
    }

    private static EnumValueDescriptor enumValue(FieldDescriptor field, JsonNode value) throws BadJsonException {
        var type = field.getEnumType();
        if (value.isNumber()) {
            int number = JsonNumber.read(value, "int32", goName(field)).intValue();
            return type.findValueByNumberCreatingIfUnknown(number);
        }
        if (!value.isTextual()) {
            throw mismatch(value, goName(field));
        }
        var known = type.findValueByName(value.textValue());
        if (known != null) {
            return known;
        }
        throw new BadJsonException("unknown value " + value + " for enum " + goName(field));
    }

    private static String goName(FieldDescriptor field) {
        return field.getJavaType() == JavaType.ENUM
                ? field.getEnumType().getFullName().replaceFirst("\\.(\\w+)\\.(\\w+)$", ".$1_$2")
                : field.getLiteType().name().toLowerCase(Locale.ROOT);
    }

    static BadJsonException mismatch(JsonNode value, String goType) {
        var kind = switch (value.getNodeType()) {
            case ARRAY -> "array";
            case OBJECT, POJO -> "object";
            case BOOLEAN -> "bool";
            case NUMBER -> "number";
            case STRING, BINARY, MISSING, NULL -> "string";
        };
        return new BadJsonException("json: cannot unmarshal " + kind + " into Go value of type " + goType);
    }
}
