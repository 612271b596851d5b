package turtlelab.node.oracle.random;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * The seeded source of randomness for one request sequence.
 */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /**
 * A number from 0, inclusive, to the bound, exclusive.
 */
    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean percent(int chance) {
        return below(100) < chance;
    }

    String oneOf(String... choices) {
        return choices[below(choices.length)];
    }

    /**
 * A revision or index near the current one, usually before it.
 */
    String nearNow() {
        return "@%+d".formatted(2 - below(9));
    }

    Fields fields() {
        return new Fields();
    }

    /**
 * The fields of a message or query, each included with its own probability.
 */
    final class Fields {
        private final List<Field> fields = new ArrayList<>();

        Fields always(String text) {
            return always(new Field.Plain(text));
        }

        Fields always(Field field) {
            fields.add(field);
            return this;
        }

        Fields maybe(int chance, String text) {
            return percent(chance) ? always(text) : this;
        }

        Fields upTo(int most, Supplier<Field> next) {
            for (int left = below(most + 1); left > 0; left--) {
                always(next.get());
            }
            return this;
        }

        Field named(String name) {
            return new Field.Message(name, List.copyOf(fields));
        }

        Request to(Request.Door door, String target) {
            return new Request(door, target, List.copyOf(fields));
        }
    }
}
