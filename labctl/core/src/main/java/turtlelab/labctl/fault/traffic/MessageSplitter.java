package turtlelab.labctl.fault.traffic;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/** A splitter of one direction of a call into its messages: gRPC's, which have a length, or JSON objects. */
abstract sealed class MessageSplitter {
    static final int MAX_MESSAGE_BYTES = 1 << 20;

    private final Consumer<Optional<byte[]>> receiver;
    private ByteArrayOutputStream message = new ByteArrayOutputStream();
    private boolean isSkipping;

    private MessageSplitter(Consumer<Optional<byte[]>> receiver) {
        this.receiver = receiver;
    }

    /** Creates a splitter whose receiver gets nothing in place of a message that is too large or compressed. */
    static MessageSplitter of(boolean isGrpc, Consumer<Optional<byte[]>> receiver) {
        return isGrpc ? new ByLength(receiver) : new ByBraces(receiver);
    }

    abstract void read(byte[] bytes);

    final int retainedBytes() {
        return message.size();
    }

    final void append(byte[] bytes, int from, int length) {
        if (message.size() + length > MAX_MESSAGE_BYTES) {
            skipMessage();
        } else if (!isSkipping) {
            message.write(bytes, from, length);
        }
    }

    final void skipMessage() {
        isSkipping = true;
        message = new ByteArrayOutputStream();
    }

    final void finishMessage() {
        receiver.accept(isSkipping ? Optional.empty() : Optional.of(message.toByteArray()));
        message = new ByteArrayOutputStream();
        isSkipping = false;
    }

    private static final class ByLength extends MessageSplitter {
        /** A flag for compression, and the length. */
        private final ByteBuffer prefix = ByteBuffer.allocate(5);

        private long received;

        ByLength(Consumer<Optional<byte[]>> receiver) {
            super(receiver);
        }

        @Override
        void read(byte[] bytes) {
            int at = 0;
            while (at < bytes.length) {
                if (prefix.hasRemaining()) {
                    prefix.put(bytes[at++]);
                } else {
                    int length = (int) Math.min(missingBytes(), bytes.length - at);
                    append(bytes, at, length);
                    at += length;
                    received += length;
                }
                if (!prefix.hasRemaining() && missingBytes() == 0) {
                    if (prefix.get(0) != 0) {
                        skipMessage();
                    }
                    finishMessage();
                    prefix.clear();
                    received = 0;
                }
            }
        }

        private long missingBytes() {
            return Integer.toUnsignedLong(prefix.getInt(1)) - received;
        }
    }

    /** Netty's {@code JsonObjectDecoder} cannot skip a large object and go on with the next. */
    private static final class ByBraces extends MessageSplitter {
        private long depth;
        private boolean isInString;
        private boolean isEscaped;

        ByBraces(Consumer<Optional<byte[]>> receiver) {
            super(receiver);
        }

        @Override
        void read(byte[] bytes) {
            int from = 0;
            for (int at = 0; at < bytes.length; at++) {
                if (advance(bytes[at])) {
                    append(bytes, from, at + 1 - from);
                    finishMessage();
                    from = at + 1;
                }
            }
            append(bytes, from, bytes.length - from);
        }

        /** Returns whether this byte ends an outermost object. */
        private boolean advance(byte next) {
            if (isInString) {
                isInString = isEscaped || next != '"';
                isEscaped = !isEscaped && next == '\\';
                return false;
            }
            isInString = next == '"';
            if (next == '{') {
                depth++;
            }
            return next == '}' && --depth == 0;
        }
    }
}
