package turtlelab.drivers.yaml;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.Spelling;

/**
 * A Jackson binding failure, translated into a message for the file's author.
 *
 * @param keyPath the key's path, such as {@code nodes[1].local}
 */
record YamlBindingError(String keyPath, String message) {

    static YamlBindingError of(JsonProcessingException failure) {
        if (!(failure instanceof JsonMappingException mapping)) {
            return new YamlBindingError("", "this does not belong here");
        }
        var keyPath = keyPath(mapping);
        return new YamlBindingError(keyPath, explain(keyPath, mapping));
    }

    private static String explain(String keyPath, JsonMappingException failure) {
        return switch (failure) {
            case UnrecognizedPropertyException e -> unknown(keyPath, e);
            case InvalidFormatException e ->
                "%s: '%s' is not valid%s".formatted(keyPath, e.getValue(), valueHint(targetType(e)));
            case ValueInstantiationException e
            when e.getCause() != null -> keyPath + ": " + e.getCause().getMessage();
            case MismatchedInputException e -> "%s: use %s".formatted(keyPath, shapeHint(targetType(e)));
            default -> keyPath + ": this does not belong here";
        };
    }

    private static String unknown(String keyPath, UnrecognizedPropertyException e) {
        if (e.getPropertyName().contains(":")) {
            return "a space is missing after the colon of '%s'".formatted(e.getPropertyName());
        }
        var known =
                e.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList();
        return "unknown key '%s'; %s"
                .formatted(
                        keyPath,
                        Spelling.nearest(e.getPropertyName(), known)
                                .map(it -> "did you mean '%s'?".formatted(it))
                                .orElse("known here: " + String.join(", ", known)));
    }

    private static Class<?> targetType(MismatchedInputException e) {
        return requireNonNullElse(e.getTargetType(), Object.class);
    }

    private static String valueHint(Class<?> targetType) {
        if (targetType.isEnum()) {
            return Stream.of(targetType.getEnumConstants())
                    .map(String::valueOf)
                    .collect(Collectors.joining(" or ", ": use ", ""));
        }
        return isNumber(targetType) ? ": use a number" : "";
    }

    private static String shapeHint(Class<?> targetType) {
        if (Collection.class.isAssignableFrom(targetType)) {
            return "a list, such as [a, b, c]";
        }
        return isNumber(targetType) || targetType.isEnum() || targetType == String.class
                ? "a single value"
                : "keys with values, such as { a: 1, b: 2 }";
    }

    private static boolean isNumber(Class<?> targetType) {
        return targetType.isPrimitive() || Number.class.isAssignableFrom(targetType);
    }

    private static String keyPath(JsonMappingException e) {
        var keyPath = new StringBuilder();
        for (var step : e.getPath()) {
            if (step.getFieldName() == null) {
                keyPath.append('[').append(step.getIndex()).append(']');
            } else {
                keyPath.append(keyPath.isEmpty() ? "" : ".").append(step.getFieldName());
            }
        }
        return keyPath.toString();
    }
}
