package turtlelab.node.differential.random;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A part of a request that may be left out: a field, a message with fields, or a parameter. */
sealed interface RequestField {
    String text();

    /** All variants with one inner field removed. */
    Stream<RequestField> simpler();

    /** Text that cannot be shrunk. */
    record Plain(String text) implements RequestField {
        @Override
        public Stream<RequestField> simpler() {
            return Stream.empty();
        }
    }

    record Message(String name, List<RequestField> fields) implements RequestField {
        @Override
        public String text() {
            return name + " { " + RequestField.text(fields, " ") + " }";
        }

        @Override
        public Stream<RequestField> simpler() {
            return SequenceShrinker.simpler(fields, RequestField::simpler).map(less -> new Message(name, less));
        }
    }

    static String text(List<RequestField> fields, String between) {
        return fields.stream().map(RequestField::text).collect(Collectors.joining(between));
    }
}
