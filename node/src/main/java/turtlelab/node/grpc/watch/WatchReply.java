package turtlelab.node.grpc.watch;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import turtlelab.api.WatchResponse;

/**
 * A pre-encoded WatchResponse. Watches that get the same events share the bytes, and only the watch
 * ID is appended, since protobuf accepts fields in any order.
 *
 * @param shared the message without the ID; must not be modified
 * @param watchId 0 is not written, as in any proto3 message
 */
@SuppressWarnings("ArrayRecordComponent") // Shared by thousands of watches, so never copied.
public record WatchReply(byte[] shared, long watchId) {
    /** The marshaller that writes replies into gRPC frames. */
    static final MethodDescriptor.Marshaller<WatchReply> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(WatchReply reply) {
            return new ConcatStream(reply.shared, reply.idField());
        }

        @Override
        public WatchReply parse(InputStream stream) {
            throw new UnsupportedOperationException("replies are sent, never received");
        }
    };

    private static final byte[] EMPTY = {};

    static WatchReply of(WatchResponse message) {
        return new WatchReply(message.toByteArray(), 0);
    }

    /** Decodes the reply into etcd's message, for the JSON gateway. */
    public WatchResponse toMessage() {
        try {
            var input = UnsafeByteOperations.unsafeWrap(shared).newCodedInput();
            input.enableAliasing(true); // Values are not copied for each watch.
            var message = WatchResponse.parser().parseFrom(input);
            return watchId == 0
                    ? message
                    : message.toBuilder().setWatchId(watchId).build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot parse a pre-encoded watch response", e);
        }
    }

    /** The encoded size, without the few bytes of the ID. */
    public int size() {
        return shared.length;
    }

    private byte[] idField() {
        if (watchId == 0) {
            return EMPTY;
        }
        var number = WatchResponse.WATCH_ID_FIELD_NUMBER;
        var field = new byte[CodedOutputStream.computeInt64Size(number, watchId)];
        try {
            var out = CodedOutputStream.newInstance(field);
            out.writeInt64(number, watchId);
            out.flush();
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode the watch ID", e);
        }
        return field;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WatchReply(var bytes, var id) && Arrays.equals(shared, bytes) && watchId == id;
    }

    @Override
    public int hashCode() {
        return Objects.hash(Arrays.hashCode(shared), watchId);
    }

    /** A stream over two concatenated arrays. */
    private static final class ConcatStream extends InputStream implements KnownLength, Drainable {
        private final byte[] first;
        private final byte[] second;
        private int position;

        ConcatStream(byte[] first, byte[] second) {
            this.first = first;
            this.second = second;
        }

        @Override
        public int available() {
            return first.length + second.length - position;
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            var count = available();
            if (position < first.length) {
                target.write(first, position, first.length - position);
                position = first.length;
            }
            target.write(second, position - first.length, second.length + first.length - position);
            position = first.length + second.length;
            return count;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            if (length > 0 && available() == 0) {
                return -1;
            }
            var count = Math.min(length, available());
            for (int i = 0; i < count; i++) {
                target[offset + i] = (byte) read();
            }
            return count;
        }

        @Override
        public int read() {
            if (available() == 0) {
                return -1;
            }
            var at = position++;
            return 0xff & (at < first.length ? first[at] : second[at - first.length]);
        }
    }
}
