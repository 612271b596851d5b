package turtlelab.node.state.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;

/** Compares merged ranges with a brute-force check of every key. */
class KeyRangeSetTest {
    private static final List<Bytes> KEYS = Stream.of("a", "b", "c", "d")
            .flatMap(it -> Stream.of(it, it + "\0", it + "\0\0"))
            .map(Bytes::utf8)
            .toList();

    /** Every third key represents all keys before the next letter. */
    private static Bytes key(Random random) {
        return KEYS.get(3 * random.nextInt(4) + random.nextInt(2));
    }

    private static KeyRange range(Random random) {
        var range = new KeyRange(
                key(random),
                List.of(Bytes.EMPTY, Bytes.utf8("\0"), key(random), key(random)).get(random.nextInt(4)));
        return range.isEmpty() ? range(random) : range;
    }

    @Test
    void aRangeIsCoveredWhenEachOfItsKeysIs() {
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            var given = Stream.generate(() -> range(random))
                    .limit(random.nextInt(5))
                    .toList();
            var asked = range(random);
            assertThat(new KeyRangeSet(given).covers(asked))
                    .as("%s in %s", asked, given)
                    .isEqualTo(KEYS.stream()
                            .filter(asked::contains)
                            .allMatch(key -> given.stream().anyMatch(it -> it.contains(key))));
        }
    }
}
