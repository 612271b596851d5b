package turtlelab.node.state.mvcc.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;

class KeyIndexTest {
    private static final int ROUNDS = ThoroughMode.times(40, 300);
    private static final int APART = 200;
    private static final long SLAB = 256 * 1024;
    private static final KeyHistory START = KeyHistory.startingWith(2, KeyHistory.Generation.DELETED);

    private static final String LONG = "l".repeat(KeyPool.LONG_KEY_BYTES);

    private final KeyIndex index = new KeyIndex(bytes -> Arena.ofAuto().allocate(bytes));

    static LongStream seeds() {
        long first = Long.getLong("fuzz.first", 1);
        return LongStream.range(first, first + ThoroughMode.times(1, 4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theIndexIsWhatASortedMapWouldBe(long seed) {
        var random = new Random(seed);
        var refusals = new Random(seed);
        var index = new KeyIndex(bytes -> refusals.nextInt(8) == 0 ? null : slab(bytes));
        var model = new TreeMap<Bytes, KeyHistory>();
        var growing = true;
        for (int i = 0; i < 60_000; i++) {
            growing = i % 15_000 == 0 ? !growing : growing;
            var key = name(random.nextInt(8000));
            if (random.nextInt(10) < (growing ? 3 : 8)) {
                model.remove(key);
                index.remove(key.raw());
            } else {
                var history = KeyHistory.startingWith(i << 1, KeyHistory.Generation.DELETED);
                model.put(key, history);
                index.put(key.raw(), history);
            }
            assertThat(index.get(key)).isSameAs(model.get(key));
            if (i % 1000 == 0) {
                repack(index);
                assertSame(index, model, key, name(random.nextInt(8000)));
            }
        }
        model.keySet().forEach(key -> index.remove(key.raw()));
        assertThat(index.after(null).next()).isFalse();
        assertThat(index.memory().heapBytes()).isZero();
        assertThat(index.memory().offHeapBytes()).isLessThanOrEqualTo(SLAB);
    }

    @Test
    void longKeysUseOnlyAHandleOnTheHeap() {
        for (int i = 0; i < 10_000; i++) {
            index.put(key(LONG.repeat(4), i).raw(), START);
        }
        assertThat(index.memory().heapBytes()).isLessThan(10_000 * 120);
        assertThat(index.memory().offHeapBytes())
                .isBetween(10_000L * 4 * KeyPool.LONG_KEY_BYTES, 10_000L * 5 * KeyPool.LONG_KEY_BYTES);
    }

    @Test
    void withoutOffHeapMemoryLongKeysStayOnTheHeap() {
        var index = new KeyIndex(KeyAllocator.HEAP);
        for (int i = 0; i < 1000; i++) {
            index.put(key(LONG.repeat(4), i).raw(), START);
        }
        assertThat(index.memory().offHeapBytes()).isZero();
        assertThat(index.memory().heapBytes()).isGreaterThan(1000 * 4 * KeyPool.LONG_KEY_BYTES);
        assertThat(index.get(key(LONG.repeat(4), 999))).isSameAs(START);
    }

    /** A failed allocation is retried, but not for every key. */
    @Test
    void offHeapMemoryThatBecomesAvailableIsUsed() {
        var asked = new AtomicInteger();
        var index = new KeyIndex(bytes -> asked.getAndIncrement() == 0 ? null : slab(bytes));
        for (int i = 0; i < 1000; i++) {
            index.put(key(LONG, i).raw(), START);
        }
        assertThat(asked).hasValue(1);
        for (int i = 1000; i < 10_000; i++) {
            index.put(key(LONG, i).raw(), START);
        }
        assertThat(asked).hasValueGreaterThan(1);
        assertThat(index.memory().offHeapBytes()).isPositive();
    }

    /** Otherwise one remaining key would pin the memory of a thousand deleted ones. */
    @Test
    void sparseSlabsAreRepacked() {
        for (int i = 0; i < 20_000; i++) {
            index.put(key(LONG, i).raw(), START);
        }
        for (int i = 0; i < 20_000; i++) {
            if (i % APART != 0) {
                index.remove(key(LONG, i).raw());
            }
        }
        assertThat(index.isFragmented()).isTrue();
        assertThat(index.memory().offHeapBytes()).isGreaterThan(20_000L * KeyPool.LONG_KEY_BYTES);
        repack(index);
        assertThat(index.isFragmented()).isFalse();
        assertThat(index.memory().offHeapBytes()).isLessThanOrEqualTo(2 * SLAB);
        for (int i = 0; i < 20_000; i += APART) {
            assertThat(index.get(key(LONG, i))).isSameAs(START);
        }
        assertThat(index.keys()).isEqualTo(20_000 / APART);
    }

    /** The longest that a request can hold. */
    @Test
    void aKeyMayBeLongerThanASlab() {
        var long1 = Bytes.utf8("a".repeat(1 << 20) + "1");
        var long2 = Bytes.utf8("a".repeat(1 << 20) + "2");
        index.put(long2.raw(), START);
        index.put(long1.raw(), START);
        var cursor = index.after(null);
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.key()).isEqualTo(long1.raw());
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.key()).isEqualTo(long2.raw());
        index.remove(long1.raw());
        index.remove(long2.raw());
        assertThat(index.memory()).isEqualTo(new KeyMemory(0, 0));
    }

    @Test
    void ascendingAndDescendingKeysAreAllThere() {
        for (int i = 0; i < 20_000; i++) {
            index.put(key(100_000 + i).raw(), KeyHistory.startingWith(i, KeyHistory.Generation.DELETED));
            index.put(key(100_000 - i).raw(), KeyHistory.startingWith(i, KeyHistory.Generation.DELETED));
        }
        var count = 0;
        for (var cursor = index.after(null); cursor.next(); ) {
            count++;
        }
        assertThat(count).isEqualTo(39_999);
    }

    /** Between the keys that stay, whole leaves come and go. */
    @ParameterizedTest(name = "long: {0}")
    @ValueSource(booleans = {false, true})
    void aConcurrentReaderSeesEveryRemainingKeyOnce(boolean isLong) throws Exception {
        var start = isLong ? LONG : "";
        for (int i = 0; i < 2000; i += APART) {
            index.put(key(start, i).raw(), KeyHistory.startingWith(i, KeyHistory.Generation.DELETED));
        }
        var rounds = new AtomicInteger();
        try (var threads = Executors.newSingleThreadExecutor()) {
            var reader = threads.submit(() -> {
                while (rounds.get() < ROUNDS) {
                    assertKeysThatStay();
                }
                return true;
            });
            while (rounds.incrementAndGet() < ROUNDS) {
                for (int i = 1; i < 2000; i += i % APART == APART - 1 ? 2 : 1) {
                    index.put(key(start, i).raw(), KeyHistory.startingWith(i, KeyHistory.Generation.DELETED));
                }
                for (int i = 1; i < 2000; i += i % APART == APART - 1 ? 2 : 1) {
                    index.remove(key(start, i).raw());
                }
                repack(index);
            }
            assertThat(reader.get(TestTimeouts.seconds(20), TimeUnit.SECONDS)).isTrue();
        }
    }

    private void assertKeysThatStay() {
        var last = -1;
        var expected = 0;
        for (var cursor = index.after(null); cursor.next(); ) {
            var number = Integer.parseInt(lastSix(cursor.key()));
            assertThat(number).isGreaterThan(last);
            last = number;
            if (number % APART == 0) {
                assertThat(number).isEqualTo(expected);
                expected += APART;
            }
        }
        assertThat(expected).isEqualTo(2000);
    }

    private static void assertSame(KeyIndex index, NavigableMap<Bytes, KeyHistory> model, Bytes one, Bytes other) {
        assertWalk(index.after(null), model);
        assertWalk(index.after(one.raw()), model.tailMap(one, false));
        assertWalk(index.in(new KeyRange(one, Bytes.utf8("\0"))), model.tailMap(one, true));
        var single = model.subMap(one, true, one, true);
        assertWalk(index.in(KeyRange.single(one)), single);
        var range = new KeyRange(one, other);
        assertWalk(index.in(range), one.compareTo(other) < 0 ? model.subMap(one, true, other, false) : new TreeMap<>());
    }

    private static void assertWalk(KeyIndex.Cursor cursor, NavigableMap<Bytes, KeyHistory> expected) {
        var keys = new ArrayList<Bytes>();
        var histories = new ArrayList<KeyHistory>();
        while (cursor.next()) {
            keys.add(Bytes.wrap(cursor.key()));
            histories.add(cursor.history());
        }
        assertThat(keys).isEqualTo(List.copyOf(expected.keySet()));
        assertThat(histories).isEqualTo(List.copyOf(expected.values()));
    }

    private static void repack(KeyIndex index) {
        for (var cursor = index.after(null); cursor.next(); ) {
            index.repack(cursor);
        }
    }

    private static MemorySegment slab(int bytes) {
        return Arena.ofAuto().allocate(bytes);
    }

    /** A mix of short and long keys, some prefixes of others, some not text. */
    private static Bytes name(int number) {
        return switch (number % 4) {
            case 0 -> key(number);
            case 1 -> key(number % 8 == 1 ? LONG : LONG + "\u00fc", number);
            case 2 -> Bytes.utf8("%06d".formatted(number - 2) + LONG + number % 100);
            default -> Bytes.utf8(LONG + "x".repeat(number / 4));
        };
    }

    private static Bytes key(int number) {
        return key("", number);
    }

    private static Bytes key(String start, int number) {
        return Bytes.utf8(start + "%06d".formatted(number));
    }

    private static String lastSix(byte[] key) {
        return new String(key, key.length - 6, 6, UTF_8);
    }
}
