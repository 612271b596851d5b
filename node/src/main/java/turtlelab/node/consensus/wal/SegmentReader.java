package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A reader that returns a segment's records as long as they are intact and their checksums chain.
 */
final class SegmentReader {
    private static final long MAX_SEGMENT = 256L << 20;

    private final WalFrame frame = new WalFrame();
    private final WalRules rules;
    private final SegmentName name;
    private final String path;
    private final ByteBuffer bytes;
    private int offset;
    private int previous;
    private int syncedOffset;

    private SegmentReader(WalRules rules, SegmentName name, String path, ByteBuffer bytes) {
        this.rules = rules;
        this.name = name;
        this.path = path;
        this.bytes = bytes;
        this.previous = bytes.limit() < WalFrame.HEADER ? 0 : bytes.getInt(12);
    }

    /**
     * Loads a segment.
     *
     * @param done a finished reader whose buffer is reused
     */
    static SegmentReader of(LogDirectory directory, WalRules rules, SegmentName name, @Nullable SegmentReader done)
            throws IOException {
        var path = directory.name() + "/" + name.file();
        try (var file = directory.open(name.file())) {
            if (file.size() > MAX_SEGMENT) {
                throw new WalCorruptedException(path, 0, "the file exceeds the maximum segment size");
            }
            var bytes = bufferFor((int) file.size(), done);
            file.read(0, bytes);
            return new SegmentReader(rules, name, path, bytes.flip());
        }
    }

    private static ByteBuffer bufferFor(int size, @Nullable SegmentReader done) {
        return done != null && done.bytes.capacity() >= size
                ? done.bytes.clear().limit(size)
                : ByteBuffer.allocate(size);
    }

    /** Reads the header record, which was synced before the segment got its final name. */
    WalRecord.Header head() throws IOException {
        if (next() instanceof WalRecord.Header head) {
            return head;
        }
        throw damaged(0, "the segment header is missing");
    }

    /** Returns the next record, or null if no intact record continues the chain. */
    @Nullable
    WalRecord next() throws IOException {
        if (!isIntact(offset) || bytes.getInt(offset + 12) != previous) {
            return null;
        }
        var length = bytes.getInt(offset + 8);
        var payload = bytes.slice(offset + WalFrame.HEADER, length);
        var record = read(bytes.get(offset + 20), payload);
        previous = bytes.getInt(offset + 4);
        syncedOffset = Math.max(syncedOffset, bytes.getInt(offset + 16));
        offset += WalFrame.size(length);
        return record;
    }

    /** Returns the end that the next segment must chain to. */
    End end() {
        var next = Math.min(offset + WalFrame.HEADER, bytes.limit());
        return new End(path, offset, previous, WalFrame.allZero(bytes, offset, next));
    }

    /**
     * Checks the bytes after the last record of the last segment. Zeros or a torn write may be
     * overwritten; damage to synced data throws.
     *
     * @return whether there is a torn write to truncate
     */
    boolean checkTail() throws IOException {
        int written = WalFrame.writtenEnd(bytes, offset);
        var damage = tailDamage(written);
        if (damage != null && rules.rejects(damage)) {
            throw damaged(offset, damage);
        }
        return written > offset;
    }

    /** Describes the damage after the last record; null if there is none or only a torn write. */
    private @Nullable String tailDamage(int written) {
        for (int at = offset; at + WalFrame.HEADER <= written; at += 8) {
            if (isIntact(at) && bytes.getInt(at + 16) > offset) {
                return "a damaged record in front of a valid one at " + at;
            }
        }
        if (isIntact(offset)) {
            return "a record that does not follow the one before it";
        }
        return WalFrame.looksTorn(bytes, offset, brokenEnd())
                ? null
                : "a damaged last record, written to its end and then changed";
    }

    /** Returns the records from an offset on; a torn write and all after it become zeros. */
    ByteBuffer repaired(int from, boolean torn) {
        for (int at = offset; torn && at < bytes.limit(); at++) {
            bytes.put(at, (byte) 0);
        }
        return bytes.duplicate().position(from).limit(torn ? bytes.limit() : offset);
    }

    SegmentName name() {
        return name;
    }

    int size() {
        return bytes.limit();
    }

    RecordWriter.Tail tail() {
        return new RecordWriter.Tail(offset, previous, syncedOffset);
    }

    /** The previous segment's last checksum, as recorded in this segment's header. */
    int chainedTo() {
        return bytes.getInt(12);
    }

    WalCorruptedException damaged(long at, String reason) {
        return new WalCorruptedException(path, at, reason);
    }

    private int brokenEnd() {
        if (frame.headerValid(bytes, offset, name.number())) {
            return offset + WalFrame.size(bytes.getInt(offset + 8));
        }
        return offset + WalFrame.HEADER;
    }

    private boolean isIntact(int at) {
        return frame.headerValid(bytes, at, name.number()) && rules.accepts(frame.bodyValid(bytes, at));
    }

    private WalRecord read(int type, ByteBuffer payload) throws IOException {
        try {
            return WalRecord.read(type, payload);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
            throw damaged(offset, "unsupported record format: " + e);
        }
    }

    /**
     * The end of a segment.
     *
     * @param clean whether zeros follow its last record
     */
    record End(String path, int offset, int previous, boolean clean) {
        /**
         * Verifies the checksum chain into the next segment.
         *
         * @param expectedCrc the previous checksum recorded in that segment's header
         */
        void check(int expectedCrc) throws IOException {
            if (!clean) {
                throw new WalCorruptedException(path, offset, "a damaged record in front of valid ones");
            }
            if (expectedCrc != previous) {
                throw new WalCorruptedException(path, offset, "the next segment does not follow the last record here");
            }
        }
    }
}
