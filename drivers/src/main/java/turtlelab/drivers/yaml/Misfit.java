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
import turtlelab.join.base.Spelling;

/**
 * A Jackson binding failure, translated into a message for the file's author.
 * @param place the key's path, such as {@code nodes[1].local}
 */
record Misfit(String place, String what) {

    static Misfit of(JsonProcessingException failure) {
        if (!(failure instanceof JsonMappingException misfit)) {
            return new Misfit("", "this does not belong here");
        }
        var place = place(misfit);
        return new Misfit(place, explain(place, misfit));
    }

    private static String explain(String place, JsonMappingException failure) {
        return switch (failure) {
            case UnrecognizedPropertyException e -> unknown(place, e);
            case InvalidFormatException e ->
                    "%s: '%s' is not valid%s".formatted(place, e.getValue(), choice(wanted(e)));
            case ValueInstantiationException e when e.getCause() != null ->
                    place + ": " + e.getCause().getMessage();
            case MismatchedInputException e -> "%s: use %s".formatted(place, shape(wanted(e)));
            default -> place + ": this does not belong here";
        };
    }

    private static String unknown(String place, UnrecognizedPropertyException e) {
        if (e.getPropertyName().contains(":")) {
            return "a space is missing after the colon of '%s'".formatted(e.getPropertyName());
        }
        var known = e.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList();
        return "unknown key '%s'; %s"
                .formatted(
                        place,
                        Spelling.nearest(e.getPropertyName(), known)
                                .map(it -> "did you mean '%s'?".formatted(it))
                                .orElse("known here: " + String.join(", ", known)));
    }

    private static Class<?> wanted(MismatchedInputException e) {
        return requireNonNullElse(e.getTargetType(), Object.class);
    }

    private static String choice(Class<?> wanted) {
        if (wanted.isEnum()) {
            return Stream.of(wanted.getEnumConstants())
                    .map(String::valueOf)
                    .collect(Collectors.joining(" or ", ": use ", ""));
        }
        return isNumber(wanted) ? ": use a number" : "";
    }

    private static String shape(Class<?> wanted) {
        if (Collection.class.isAssignableFrom(wanted)) {
            return "a list, such as [a, b, c]";
        }
        return isNumber(wanted) || wanted.isEnum() || wanted == String.class
                ? "a single value"
                : "keys with values, such as { a: 1, b: 2 }";
    }

    private static boolean isNumber(Class<?> wanted) {
        return wanted.isPrimitive() || Number.class.isAssignableFrom(wanted);
    }

    private static String place(JsonMappingException e) {
        var place = new StringBuilder();
        for (var step : e.getPath()) {
            if (step.getFieldName() == null) {
                place.append('[').append(step.getIndex()).append(']');
            } else {
                place.append(place.isEmpty() ? "" : ".").append(step.getFieldName());
            }
        }
        return place.toString();
    }
}
