package turtlelab.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * The stream format of a state snapshot: frames of {@code kind (1), length (4), body}. First the
 * header (magic, format and metadata), then for each table its name followed by its entries in
 * order ({@code key length (4), key, value}), last the number of entries and the CRC32C of every
 * byte before it.
 */
public final class StateSnapshotFormat {
    static final int MAX_FRAME_BYTES = 64 << 20;

    private static final byte[] MAGIC = "turtle-image-1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int FRAME_HEADER = 1 + Integer.BYTES;
    private static final byte HEADER = 1;
    private static final byte TABLE = 2;
    private static final byte ENTRY = 3;
    private static final byte END = 4;

    private StateSnapshotFormat() {}

    /** Whether these bytes are the start of a state snapshot. */
    public static boolean beginsWith(Bytes prefix) {
        var end = FRAME_HEADER + MAGIC.length;
        return prefix.length() >= end && Arrays.equals(prefix.raw(), FRAME_HEADER, end, MAGIC, 0, MAGIC.length);
    }

    /** A frame encoder whose output is drained in chunks of any size. */
    static final class Encoder {
        private final CRC32C crc = new CRC32C();
        private ByteBuffer pending = ByteBuffer.allocate(0);
        private long entries;

        void header(SnapshotMetadata metadata) {
            var body = metadata.encoded();
            var frame = frame(HEADER, MAGIC.length + body.length()).put(MAGIC).put(body.raw());
            seal(frame);
        }

        void table(String name) {
            var bytes = name.getBytes(StandardCharsets.UTF_8);
            seal(frame(TABLE, bytes.length).put(bytes));
        }

        void entry(Bytes key, Bytes value) {
            entries++;
            var frame = frame(ENTRY, Integer.BYTES + key.length() + value.length());
            seal(frame.putInt(key.length()).put(key.raw()).put(value.raw()));
        }

        void end() {
            var sum = (int) crc.getValue();
            seal(frame(END, Long.BYTES + Integer.BYTES).putLong(entries).putInt(sum));
        }

        /** Moves pending bytes; false when there were none. */
        boolean take(ByteBuffer into) {
            if (!pending.hasRemaining()) {
                return false;
            }
            var count = Math.min(into.remaining(), pending.remaining());
            into.put(into.position(), pending, pending.position(), count);
            into.position(into.position() + count);
            pending.position(pending.position() + count);
            return true;
        }

        private static ByteBuffer frame(byte kind, int length) {
            return ByteBuffer.allocate(FRAME_HEADER + length).put(kind).putInt(length);
        }

        private void seal(ByteBuffer frame) {
            pending = frame.flip();
            crc.update(pending.duplicate());
        }
    }

    /** A frame decoder that accepts chunks of any size and fails at the first invalid byte. */
    public static final class Decoder {
        private final StateSnapshotSink sink;
        private final CRC32C crc = new CRC32C();
        private byte[] buffer = new byte[1 << 16];
        private int size;
        private byte last;
        private long entries;

        public Decoder(StateSnapshotSink sink) {
            this.sink = sink;
        }

        public void write(ByteBuffer bytes) throws IOException {
            var count = bytes.remaining();
            if (buffer.length - size < count) {
                buffer = Arrays.copyOf(buffer, Math.max(size + count, 2 * buffer.length));
            }
            bytes.get(buffer, size, count);
            size += count;
            var from = 0;
            while (last != END && size - from >= FRAME_HEADER) {
                var length = ByteBuffer.wrap(buffer).getInt(from + 1);
                require(length >= 0 && length <= MAX_FRAME_BYTES, "a frame of " + length + " bytes");
                if (size - from < FRAME_HEADER + length) {
                    break;
                }
                frame(ByteBuffer.wrap(buffer, from, FRAME_HEADER + length));
                from += FRAME_HEADER + length;
            }
            System.arraycopy(buffer, from, buffer, 0, size - from);
            size -= from;
        }

        boolean complete() {
            return last == END && size == 0;
        }

        /** Whether the end frame was read, whatever follows it. */
        public boolean ended() {
            return last == END;
        }

        private void frame(ByteBuffer frame) throws IOException {
            var kind = frame.get(frame.position());
            require(follows(kind), "frame " + kind + " after frame " + last);
            var sum = (int) crc.getValue();
            crc.update(frame.duplicate());
            last = kind;
            frame.position(frame.position() + FRAME_HEADER);
            switch (kind) {
                case HEADER -> header(frame);
                case TABLE -> sink.table(StandardCharsets.UTF_8.decode(frame).toString());
                case ENTRY -> entry(frame);
                default -> end(frame, sum);
            }
        }

        private boolean follows(byte kind) {
            return switch (kind) {
                case HEADER -> last == 0;
                case TABLE, END -> last == HEADER || last == TABLE || last == ENTRY;
                case ENTRY -> last == TABLE || last == ENTRY;
                default -> false;
            };
        }

        private void header(ByteBuffer body) throws IOException {
            var magic = take(body, MAGIC.length);
            require(Arrays.equals(magic, MAGIC), "unknown format");
            var metadata = Bytes.wrap(take(body, body.remaining()));
            require(SnapshotMetadata.isDecodable(metadata), "invalid metadata");
            sink.header(SnapshotMetadata.decoded(metadata));
        }

        private void entry(ByteBuffer body) throws IOException {
            require(body.remaining() >= Integer.BYTES, "a short entry");
            var key = take(body, body.getInt());
            sink.entry(Bytes.wrap(key), Bytes.wrap(take(body, body.remaining())));
            entries++;
        }

        private void end(ByteBuffer body, int sum) throws IOException {
            require(body.remaining() == Long.BYTES + Integer.BYTES, "a short end frame");
            require(body.getLong() == entries, "entries are missing");
            require(body.getInt() == sum, "wrong checksum");
        }

        private static byte[] take(ByteBuffer body, int length) throws IOException {
            require(length >= 0 && length <= body.remaining(), "a length of " + length);
            var bytes = new byte[length];
            body.get(bytes);
            return bytes;
        }
    }

    static void require(boolean holds, @Nullable String otherwise) throws IOException {
        if (!holds) {
            throw new IOException("the state snapshot is damaged: " + otherwise);
        }
    }
}
