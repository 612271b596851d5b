package turtlelab.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.common.fixture.ThoroughMode;

/** A seeded source of damaged copies of valid input, for fuzzing parsers. */
public final class ByteMutator {
    private static final int FIRST_SEED = Integer.getInteger("fuzz.first", 0);
    private static final byte[] BOUNDARIES = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

    private final SplittableRandom random;

    private ByteMutator(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** A parser under test. It returns whether it accepted the input, and throws only for a bug. */
    public interface Parser {
        boolean accepts(byte[] input) throws Exception;
    }

    /**
     * Parses damaged copies of the samples, fifty times as many with {@code -Dthorough}. Some must
     * be accepted and some refused, or the damage would not reach the parser.
     */
    public static void fuzz(List<byte[]> samples, int copies, Parser parser) {
        int count = ThoroughMode.times(copies, 50 * copies);
        int accepted = 0;
        for (int seed = FIRST_SEED; seed < FIRST_SEED + count; seed++) {
            try {
                accepted += parser.accepts(new ByteMutator(seed).mutate(samples.get(seed % samples.size()))) ? 1 : 0;
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(accepted).isStrictlyBetween(0, count);
    }

    private byte[] mutate(byte[] sample) {
        var bytes = sample.clone();
        for (int edits = random.nextInt(1, 4); edits > 0 && bytes.length > 0; edits--) {
            bytes = edit(bytes);
        }
        return bytes;
    }

    private byte[] edit(byte[] bytes) {
        int at = position(bytes);
        int length = Math.min(bytes.length - at, 1 << random.nextInt(6));
        switch (random.nextInt(10)) {
            case 0 -> {
                return Arrays.copyOf(bytes, at);
            }
            case 1 -> {
                return splice(bytes, at + length, at);
            }
            case 2 -> {
                return splice(bytes, at, at + length);
            }
            case 3 -> System.arraycopy(bytes, random.nextInt(bytes.length - length + 1), bytes, at, length);
            case 4, 5 -> Arrays.fill(bytes, at, at + length, BOUNDARIES[random.nextInt(BOUNDARIES.length)]);
            default -> bytes[at] = (byte) (bytes[at] ^ (1 << random.nextInt(Byte.SIZE)));
        }
        return bytes;
    }

    /** Prefers what is not padding, which most of a WAL or a bbolt file is. */
    private int position(byte[] bytes) {
        int at = random.nextInt(bytes.length);
        for (int tries = 0; tries < 200 && bytes[at] == 0; tries++) {
            at = random.nextInt(bytes.length);
        }
        return Math.min(bytes.length - 1, at + random.nextInt(4));
    }

    /** The bytes before {@code end}, then those from {@code from} on. */
    private static byte[] splice(byte[] bytes, int end, int from) {
        return ByteBuffer.allocate(end + bytes.length - from)
                .put(bytes, 0, end)
                .put(bytes, from, bytes.length - from)
                .array();
    }
}
