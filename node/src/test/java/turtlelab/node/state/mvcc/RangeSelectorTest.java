package turtlelab.node.state.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.RangeOptions.SortOrder;
import turtlelab.node.state.mvcc.RangeOptions.SortTarget;
import turtlelab.node.state.mvcc.index.KeyAllocator;
import turtlelab.node.storage.Storage;

/** Tests of sorted and filtered ranges on a store much larger than the response limit. */
class RangeSelectorTest {
    private static final KeyRange ALL = new KeyRange(Bytes.utf8("k"), Bytes.utf8("l"));
    private static final int RESPONSE_BYTES = 40_000;
    private static final int OVERHEAD = 64;
    private static final int RANGES = 400;
    private static final int KEYS = 150;

    private final KvStore store = KvStore.open(
            Storage.inMemory(), KvStore.LeaseTracker.NONE, new KvStore.Limits(RESPONSE_BYTES, KeyAllocator.HEAP));
    private final KvModel model = new KvModel();

    @ParameterizedTest
    @EnumSource(SortTarget.class)
    void aLimitedRangeOfManyKeysIsReturnedForEverySortTarget(SortTarget target) {
        for (int i = 0; i < KEYS; i++) {
            put(
                    "k%03d".formatted(i * 7 % KEYS),
                    "v%03d".formatted(i * 11 % KEYS).repeat(500));
        }
        for (var order : SortOrder.values()) {
            assertSame(new RangeOptions(0, 10, order, target, false, false, 0, 0, 0, 0));
        }
    }

    @Test
    void aFilteredRangeOfManyKeysIsReturned() {
        for (int i = 0; i < KEYS; i++) {
            put("k%03d".formatted(i), "v".repeat(1000));
        }
        long newest = model.revision();
        var sorting = SortOrder.NONE;
        var key = SortTarget.KEY;
        assertSame(new RangeOptions(0, 0, sorting, key, false, false, newest - 5, 0, 0, 0));
        assertSame(new RangeOptions(0, 0, sorting, key, false, false, 0, 0, 0, 6));
    }

    /** Only results that do not fit are rejected, whatever is retained during the scan. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void aRangeIsReturnedIfItFits(long seed) {
        var random = new Random(seed);
        int refused = 0;
        for (int i = 0; i < RANGES; i++) {
            for (int puts = random.nextInt(4); puts > 0; puts--) {
                var length = random.nextInt(10) == 0 ? 9000 : random.nextInt(1500);
                put("k%02d".formatted(random.nextInt(60)), letter(random).repeat(length));
            }
            refused += assertSame(options(random)) ? 0 : 1;
        }
        assertThat(refused).isBetween(RANGES / 20, RANGES / 2);
    }

    private static <T> T any(T[] choices, Random random) {
        return choices[random.nextInt(choices.length)];
    }

    private RangeOptions options(Random random) {
        var recent = model.revision() - random.nextInt(100);
        return new RangeOptions(
                random.nextInt(3) == 0 ? Math.max(recent, 1) : 0,
                random.nextInt(5) == 0 ? 0 : random.nextInt(30),
                any(SortOrder.values(), random),
                any(SortTarget.values(), random),
                random.nextInt(8) == 0,
                random.nextInt(20) == 0,
                random.nextInt(8) == 0 ? recent : 0,
                random.nextInt(8) == 0 ? recent : 0,
                random.nextInt(8) == 0 ? recent : 0,
                random.nextInt(8) == 0 ? recent : 0);
    }

    private static String letter(Random random) {
        return String.valueOf((char) ('a' + random.nextInt(4)));
    }

    /** Whether the range was returned. */
    private boolean assertSame(RangeOptions options) {
        var range = new Operation.Range(ALL, options);
        var expected = model.apply(range);
        var given = store.view().range(range);
        if (isLarge(expected) || sortsAllValues(options)) {
            assertThat(given).isIn(expected, new KvResponse.Refused(Rejection.ANSWER_TOO_LARGE));
        } else {
            assertThat(given).as("%s", options).isEqualTo(expected);
        }
        return given instanceof KvResponse.Success;
    }

    private static boolean isLarge(KvResponse response) {
        if (!(response instanceof KvResponse.Success(KvResult.Ranged(var given, var _, var _, var _)))) {
            return false;
        }
        long bytes = 0;
        for (var pair : given) {
            bytes += OVERHEAD + pair.key().length() + pair.value().length();
        }
        return bytes >= RESPONSE_BYTES;
    }

    /** Sorting all keys by value retains the values, even if they are not returned. */
    private static boolean sortsAllValues(RangeOptions options) {
        return options.keysOnly() && options.target() == SortTarget.VALUE && options.limit() == 0;
    }

    private void put(String key, String value) {
        var put = new Operation.Put(Bytes.utf8(key), Bytes.utf8(value), 0, false, false, false);
        store.apply(put);
        store.publish();
        model.apply(put);
    }
}
