package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;

/**
 * A reader of a running WAL's entries, for followers that lag behind the log in memory. It reads a
 * segment in small pieces, and remembers where recent reads ended, so that the next continues
 * there. Log thread only.
 */
final class WalEntryReader {
    private static final int READ_BYTES = 256 << 10;
    private static final int MAX_BOOKMARKS = 8;

    private final LogDirectory directory;
    private final WalFrame frame = new WalFrame();
    private final SequencedMap<LogPosition, Bookmark> bookmarks = new LinkedHashMap<>();

    /** The place after an entry's record. */
    private record Bookmark(SegmentName segment, int offset) {}

    WalEntryReader(LogDirectory directory) {
        this.directory = directory;
    }

    /**
     * See {@link LogStore#read}.
     *
     * @param segments all segments, oldest first
     */
    List<RaftEntry> read(List<SegmentName> segments, LogStore.EntryRange range) throws IOException {
        var bookmark = bookmarks.remove(range.previous());
        if (bookmark == null || !segments.contains(bookmark.segment())) {
            bookmark = new Bookmark(segmentOf(range.previous().index() + 1, segments), 0);
        }
        var batch = new Batch(range);
        int offset = bookmark.offset();
        for (var name : segments.subList(segments.indexOf(bookmark.segment()), segments.size())) {
            offset = readSegment(name, offset, batch);
            if (batch.isComplete) {
                remember(batch, new Bookmark(name, offset));
                break;
            }
            offset = 0;
        }
        return batch.entries;
    }

    /** The newest segment that was created before the log reached an index. */
    private static SegmentName segmentOf(long index, List<SegmentName> segments) {
        return segments.reversed().stream()
                .filter(it -> it.firstIndex() <= index)
                .findFirst()
                .orElse(segments.getFirst());
    }

    private void remember(Batch batch, Bookmark bookmark) {
        if (!batch.entries.isEmpty()) {
            bookmarks.put(batch.entries.getLast().position(), bookmark);
        }
        if (bookmarks.size() > MAX_BOOKMARKS) {
            bookmarks.pollFirstEntry();
        }
    }

    /** Returns the offset of the first record that the batch did not take. */
    private int readSegment(SegmentName name, int from, Batch batch) throws IOException {
        try (var file = directory.open(name.file())) {
            var piece = ByteBuffer.allocate(0);
            int offset = from;
            while (true) {
                piece = fill(file, offset, piece, WalFrame.HEADER);
                if (!frame.startsWithHeader(piece, name.number(), offset)) {
                    return offset;
                }
                int length = piece.getInt(8);
                int size = WalFrame.size(length);
                piece = fill(file, offset, piece, size);
                if (piece.limit() < size || !frame.bodyValid(piece, 0)) {
                    throw new WalCorruptedException(directory.name() + "/" + name.file(), offset, "a damaged record");
                }
                var record = WalRecord.read(piece.get(20), piece.slice(WalFrame.HEADER, length));
                if (record instanceof WalRecord.Logged(var entry) && !batch.offer(entry)) {
                    return offset;
                }
                offset += size;
                piece = piece.slice(size, piece.limit() - size);
            }
        }
    }

    /** The bytes from an offset on: those already read, if there are enough. */
    private static ByteBuffer fill(LogFile file, int offset, ByteBuffer known, int bytes) throws IOException {
        if (known.limit() >= bytes) {
            return known;
        }
        var piece = ByteBuffer.allocate(Math.clamp(file.size() - offset, 0, Math.max(bytes, READ_BYTES)));
        file.read(offset, piece);
        return piece.flip();
    }

    /** The consecutive entries found so far. */
    private static final class Batch {
        private final LogStore.EntryRange range;
        private final List<RaftEntry> entries = new ArrayList<>();
        private long bytes;
        private boolean isComplete;

        Batch(LogStore.EntryRange range) {
            this.range = range;
        }

        /** Takes or skips an entry; false if the batch ends before it. */
        boolean offer(RaftEntry entry) {
            long next = range.previous().index() + entries.size() + 1;
            if (entry.term() != range.previous().term() || entry.index() < next) {
                return true;
            }
            bytes += entry.size();
            isComplete =
                    entry.index() > Math.min(next, range.last()) || (bytes > range.maxBytes() && !entries.isEmpty());
            return !isComplete && entries.add(entry);
        }
    }
}
