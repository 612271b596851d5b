package turtlelab.node.oracle.random;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** All chance of one sequence, from its seed. */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** From 0 on. */
    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean percent(int chance) {
        return below(100) < chance;
    }

    String oneOf(String... choices) {
        return choices[below(choices.length)];
    }

    /** A revision or index near that of the moment, mostly before it. */
    String nearNow() {
        return "@%+d".formatted(2 - below(9));
    }

    Fields fields() {
        return new Fields();
    }

    /** The fields of one message or query, each there by its own chance. */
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
