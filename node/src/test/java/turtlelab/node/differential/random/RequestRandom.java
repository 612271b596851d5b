package turtlelab.node.differential.random;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** The seeded source of randomness for one request sequence. */
final class RequestRandom {
    private final SplittableRandom random;

    RequestRandom(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** A number from 0, inclusive, to the bound, exclusive. */
    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean percent(int percentage) {
        return below(100) < percentage;
    }

    String oneOf(String... choices) {
        return choices[below(choices.length)];
    }

    /** A revision or index near the current one, usually before it. */
    String nearNow() {
        return "@%+d".formatted(2 - below(9));
    }

    Fields fields() {
        return new Fields();
    }

    /** The fields of a message or query, each included with its own probability. */
    final class Fields {
        private final List<RequestField> fields = new ArrayList<>();

        Fields always(String text) {
            return always(new RequestField.Plain(text));
        }

        Fields always(RequestField field) {
            fields.add(field);
            return this;
        }

        Fields maybe(int percentage, String text) {
            return percent(percentage) ? always(text) : this;
        }

        Fields upTo(int max, Supplier<RequestField> next) {
            for (int left = below(max + 1); left > 0; left--) {
                always(next.get());
            }
            return this;
        }

        RequestField named(String name) {
            return new RequestField.Message(name, List.copyOf(fields));
        }

        RandomRequest to(RandomRequest.Api api, String target) {
            return new RandomRequest(api, target, List.copyOf(fields));
        }
    }
}
