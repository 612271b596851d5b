package turtlelab.node.state.sum;

import java.util.List;
import java.util.Optional;
import turtlelab.node.state.kv.KvView;

/**
 * One member's hashes at a {@link Cut}.
 * @param cut the checkpoint's checksum
 * @param versions the hash of each requested span, up to the checkpoint's revision
 */
public record Sums(int cut, List<Stretch.Sum> versions) {
    public Sums {
        versions = List.copyOf(versions);
    }

    /**
 * Computes the hashes; empty until the key space has reached the checkpoint.
 */
    public static Optional<Sums> of(Cut cut, Question question, KvView kv) {
        return kv.revision() < cut.revision()
                ? Optional.empty()
                : Optional.of(
                        new Sums(
                                cut.sum(),
                                question.stretches().stream()
                                        .map(stretch -> kv.sum(stretch, cut.revision()))
                                        .toList()));
    }

    /**
 * A request for hashes.
 * @param index of the checkpoint
 */
    public record Question(long index, List<Stretch> stretches) {
        /**
 * More than any request needs.
 */
        public static final int MOST_STRETCHES = 4;

        public Question {
            stretches = List.copyOf(stretches);
        }
    }
}
