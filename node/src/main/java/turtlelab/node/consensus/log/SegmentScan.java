package turtlelab.node.consensus.log;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A reader that returns a segment's records as long as they are intact and their checksums chain.
 */
final class SegmentScan {
    private static final long MAX_SEGMENT = 256L << 20;

    private final Frame frame = new Frame();
    private final WalRules rules;
    private final SegmentName name;
    private final String place;
    private final ByteBuffer bytes;
    private int offset;
    private int previous;
    private int proven;

    private SegmentScan(WalRules rules, SegmentName name, String place, ByteBuffer bytes) {
        this.rules = rules;
        this.name = name;
        this.place = place;
        this.bytes = bytes;
        this.previous = bytes.limit() < Frame.HEADER ? 0 : bytes.getInt(12);
    }

    /**
 * Loads a segment.
 * @param done a finished reader whose buffer is reused
 */
    static SegmentScan of(
            LogDirectory directory, WalRules rules, SegmentName name, @Nullable SegmentScan done)
            throws IOException {
        var place = directory.name() + "/" + name.file();
        try (var file = directory.open(name.file())) {
            if (file.size() > MAX_SEGMENT) {
                throw new WalCorruptedException(place, 0, "the file exceeds the maximum segment size");
            }
            var bytes = room((int) file.size(), done);
            file.read(0, bytes);
            return new SegmentScan(rules, name, place, bytes.flip());
        }
    }

    private static ByteBuffer room(int size, @Nullable SegmentScan done) {
        return done != null && done.bytes.capacity() >= size
                ? done.bytes.clear().limit(size)
                : ByteBuffer.allocate(size);
    }

    /**
 * Reads the header record, which was synced before the segment got its final name.
 */
    WalRecord.Head head() throws IOException {
        if (next() instanceof WalRecord.Head head) {
            return head;
        }
        throw damaged(0, "the segment header is missing");
    }

    /**
 * Returns the next record, or null if no intact record continues the chain.
 */
    @Nullable WalRecord next() throws IOException {
        if (!whole(offset) || bytes.getInt(offset + 12) != previous) {
            return null;
        }
        var length = bytes.getInt(offset + 8);
        var payload = bytes.slice(offset + Frame.HEADER, length);
        var record = read(bytes.get(offset + 20), payload);
        previous = bytes.getInt(offset + 4);
        proven = Math.max(proven, bytes.getInt(offset + 16));
        offset += Frame.size(length);
        return record;
    }

    /**
 * Returns the end that the next segment must chain to.
 */
    End end() {
        var next = Math.min(offset + Frame.HEADER, bytes.limit());
        return new End(place, offset, previous, Frame.allZero(bytes, offset, next));
    }

    /**
 * Checks the bytes after the last record of the last segment. Zeros or a torn write may be overwritten; damage to synced data throws.
 * @return whether there is a torn write to truncate
 */
    boolean checkTail() throws IOException {
        int written = Frame.written(bytes, offset);
        var damage = damageBehindEnd(written);
        if (damage != null && rules.refuses(damage)) {
            throw damaged(offset, damage);
        }
        return written > offset;
    }

    /**
 * Describes the damage after the last record; null if there is none or only a torn write.
 */
    private @Nullable String damageBehindEnd(int written) {
        for (int at = offset; at + Frame.HEADER <= written; at += 8) {
            if (whole(at) && bytes.getInt(at + 16) > offset) {
                return "a damaged record in front of a valid one at " + at;
            }
        }
        if (whole(offset)) {
            return "a record that does not follow the one before it";
        }
        return Frame.looksTorn(bytes, offset, brokenEnd())
                ? null
                : "a damaged last record, written to its end and then changed";
    }

    /**
 * Returns the records from an offset on; a torn write and all after it become zeros.
 */
    ByteBuffer repaired(int from, boolean torn) {
        for (int at = offset; torn && at < bytes.limit(); at++) {
            bytes.put(at, (byte) 0);
        }
        return bytes.duplicate().position(from).limit(torn ? bytes.limit() : offset);
    }

    SegmentName name() {
        return name;
    }

    RecordWriter.Tail tail() {
        return new RecordWriter.Tail(offset, previous, proven);
    }

    /**
 * The previous segment's last checksum, as recorded in this segment's header.
 */
    int chainedTo() {
        return bytes.getInt(12);
    }

    WalCorruptedException damaged(long at, String what) {
        return new WalCorruptedException(place, at, what);
    }

    private int brokenEnd() {
        if (frame.headerValid(bytes, offset, name.number())) {
            return offset + Frame.size(bytes.getInt(offset + 8));
        }
        return offset + Frame.HEADER;
    }

    private boolean whole(int at) {
        return frame.headerValid(bytes, at, name.number())
                && rules.believes(frame.bodyValid(bytes, at));
    }

    private WalRecord read(int type, ByteBuffer payload) throws IOException {
        try {
            return WalRecord.read(type, payload);
        } catch (IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException e) {
            throw damaged(offset, "unsupported record format: " + e);
        }
    }

    /**
 * The end of a segment.
 * @param clean whether zeros follow its last record
 */
    record End(String place, int offset, int previous, boolean clean) {
        /**
 * Verifies the checksum chain into the next segment.
 * @param successorsPrevious the previous checksum recorded in that segment's header
 */
        void check(int successorsPrevious) throws IOException {
            if (!clean) {
                throw new WalCorruptedException(
                        place, offset, "a damaged record in front of valid ones");
            }
            if (successorsPrevious != previous) {
                throw new WalCorruptedException(
                        place, offset, "the next segment does not follow the last record here");
            }
        }
    }
}
