package turtlelab.node.oracle.random;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A part of a request that may be left out: a field, a message with fields, or a parameter. */
sealed interface Field {
    String text();

    /**
 * All variants with one inner field removed.
 */
    Stream<Field> simpler();

    /**
 * Text that cannot be shrunk.
 */
    record Plain(String text) implements Field {
        @Override
        public Stream<Field> simpler() {
            return Stream.empty();
        }
    }

    record Message(String name, List<Field> fields) implements Field {
        @Override
        public String text() {
            return name + " { " + Field.text(fields, " ") + " }";
        }

        @Override
        public Stream<Field> simpler() {
            return Shrinker.simpler(fields, Field::simpler).map(less -> new Message(name, less));
        }
    }

    static String text(List<Field> fields, String between) {
        return fields.stream().map(Field::text).collect(Collectors.joining(between));
    }
}
