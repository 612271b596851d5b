package turtlelab.node.listener;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A connection whose protocol is not known yet, with the bytes read so far. For one thread. */
final class PendingConnection {
    private static final byte[] EMPTY = {};

    private final SocketChannel channel;
    private final List<ProtocolRoute> routes;
    private final long deadlineNanos;
    private byte[] seen = EMPTY;

    PendingConnection(SocketChannel channel, List<ProtocolRoute> routes, long deadlineNanos) {
        this.channel = channel;
        this.routes = routes;
        this.deadlineNanos = deadlineNanos;
    }

    SocketChannel channel() {
        return channel;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    ByteBuffer prefix() {
        return ByteBuffer.wrap(seen);
    }

    /**
     * Reads what is there, at most up to the scratch buffer's size in all.
     *
     * @return whether the client may still send more
     */
    boolean read(Source source, ByteBuffer scratch) throws IOException {
        scratch.clear().limit(scratch.capacity() - seen.length);
        int count = source.read(scratch);
        if (count > 0) {
            int known = seen.length;
            seen = Arrays.copyOf(seen, known + count);
            scratch.flip().get(seen, known, count);
        }
        return count >= 0;
    }

    /** The matching route; empty while more bytes are needed. */
    Optional<ProtocolRoute> route() {
        return routes.stream()
                .filter(route -> match(route) == ProtocolMatch.YES)
                .findFirst();
    }

    /** Whether no route can match any more. */
    boolean cannotMatch(int limit) {
        return seen.length >= limit
                || (seen.length > 0 && routes.stream().allMatch(route -> match(route) == ProtocolMatch.NO));
    }

    private ProtocolMatch match(ProtocolRoute route) {
        return seen.length == 0 ? ProtocolMatch.NEED_MORE : route.matcher().match(prefix());
    }

    /** A socket or a TLS connection. */
    interface Source {
        int read(ByteBuffer into) throws IOException;
    }
}
