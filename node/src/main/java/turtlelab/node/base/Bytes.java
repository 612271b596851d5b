package turtlelab.node.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An immutable sequence of bytes with equality and order by content (unsigned, as etcd orders
 * keys).
 *
 * <p>{@link #wrap} takes ownership of its array, and callers of {@link #raw} must not modify the
 * result. Both exist because a copy per hop would cost more than the consensus itself.
 */
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] raw;

    private Bytes(byte[] raw) {
        this.raw = raw;
    }

    /** A copy of the array. */
    public static Bytes copyOf(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array.clone());
    }

    /** Wraps the array without copying; the caller must not modify it afterwards. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array);
    }

    /** The UTF-8 form of a text. */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The eight bytes of a number, big-endian. */
    public static Bytes of(long number) {
        return wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    public int length() {
        return raw.length;
    }

    public boolean isEmpty() {
        return raw.length == 0;
    }

    public byte at(int position) {
        return raw[position];
    }

    /** The bytes themselves, not to be written to. */
    public byte[] raw() {
        return raw;
    }

    public byte[] toByteArray() {
        return raw.clone();
    }

    /** A read-only view. */
    public ByteBuffer asByteBuffer() {
        return ByteBuffer.wrap(raw).asReadOnlyBuffer();
    }

    public String utf8() {
        return new String(raw, StandardCharsets.UTF_8);
    }

    public boolean startsWith(Bytes prefix) {
        return raw.length >= prefix.raw.length
                && Arrays.equals(raw, 0, prefix.raw.length, prefix.raw, 0, prefix.raw.length);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(raw, other.raw);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && Arrays.equals(raw, bytes.raw);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(raw);
    }

    /** The first bytes in hex, so that a long value is never logged in full. */
    @Override
    public String toString() {
        var shown = HexFormat.of().formatHex(raw, 0, Math.min(raw.length, 16));
        return raw.length > 16 ? shown + "…(" + raw.length + ")" : shown;
    }
}
