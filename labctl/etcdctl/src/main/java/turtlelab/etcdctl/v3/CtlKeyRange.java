package turtlelab.etcdctl.v3;

import com.google.protobuf.ByteString;

/**
 * The key range of a request.
 *
 * @param end exclusive; empty for {@code from} alone, a zero byte for no upper bound
 */
public record CtlKeyRange(ByteString from, ByteString end) {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[] {0});
    private static final int LAST_BYTE = 0xff;

    /** This key and no other. */
    public static CtlKeyRange of(ByteString key) {
        return new CtlKeyRange(key, ByteString.EMPTY);
    }

    /** This key and all greater ones. */
    public static CtlKeyRange from(ByteString key) {
        return new CtlKeyRange(key.isEmpty() ? ZERO : key, ZERO);
    }

    /** All keys with this prefix. */
    public static CtlKeyRange prefix(ByteString prefix) {
        return prefix.isEmpty() ? from(prefix) : new CtlKeyRange(prefix, endOf(prefix));
    }

    private static ByteString endOf(ByteString prefix) {
        var end = prefix.toByteArray();
        for (int last = end.length - 1; last >= 0; last--) {
            if ((end[last] & LAST_BYTE) != LAST_BYTE) {
                end[last]++;
                return ByteString.copyFrom(end, 0, last + 1);
            }
        }
        return ZERO;
    }
}
