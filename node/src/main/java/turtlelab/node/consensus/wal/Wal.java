package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;

/**
 * The write-ahead log: fixed-size segments, each starting with a {@link WalRecord.Header} so that
 * older segments can be deleted. It is append-only; a suffix is replaced by appending the new
 * entries after the old ones.
 *
 * <p>Invariants, also across a power loss: a segment gets its final name only once its header and
 * the whole previous segment are synced; segment numbers have no gaps; segments are deleted oldest
 * first. So only the last segment can end in a torn write.
 *
 * <p>Used by one thread at a time.
 */
public final class Wal implements LogStore {
    /**
     * Bytes of a segment in production: written once with zeros, so that a sync flushes data only.
     */
    public static final int SEGMENT_BYTES = 16 << 20;

    /**
     * Maximum size of the first segment. A new node writes little, and writing, syncing and reading
     * a full segment of zeros would delay its startup.
     */
    static final int FIRST_SEGMENT_BYTES = 1 << 20;

    private static final long NEWEST_BYTES = 4 << 20;

    private static final int BUFFER_BYTES = 1 << 20;

    /** The next segment is preallocated once 1/N of the current one is written. */
    private static final int PREALLOCATE_DIVISOR = 8;

    private static final Logger LOG = LoggerFactory.getLogger(Wal.class);

    private final LogDirectory directory;
    private final int segmentBytes;
    private final ByteBuffer buffer;
    private final WalEntryReader reader;
    private final List<WalRecovery.Segment> sealed = new ArrayList<>();
    private final boolean torn;
    private Recovered recovered = Recovered.NOTHING;
    private List<WalRecovery.Segment> recoveredSegments = List.of();
    private long lastReplayIndex;
    private SegmentName current = new SegmentName(0, 0);
    private RecordWriter writer;
    private HardState hardState = HardState.INITIAL;
    private LogPosition last = LogPosition.ORIGIN;
    private long highest;
    private @Nullable Exception failure;
    private SegmentListener listener = _ -> {};

    /** A listener for the name of the newest segment, called once that segment is durable. */
    public interface SegmentListener {
        void created(String file) throws IOException;
    }

    /** Opens a log with the strict rules, keeping few entries in memory. */
    public Wal(LogDirectory directory, int segmentBytes) throws IOException {
        this(directory, segmentBytes, NEWEST_BYTES, WalRules.STRICT);
    }

    /**
     * Opens a log, or creates an empty one.
     *
     * @param directory closed with the log, or if opening fails
     * @param segmentBytes size of new segments; a larger record gets a larger one
     * @param newestBytes the limit on committed entries kept in memory
     * @throws WalCorruptedException if synced data is damaged; nothing was changed
     */
    public Wal(LogDirectory directory, int segmentBytes, long newestBytes, WalRules rules) throws IOException {
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        this.reader = new WalEntryReader(directory);
        this.buffer = ByteBuffer.allocateDirect(Math.min(segmentBytes, BUFFER_BYTES));
        try {
            var log = WalRecovery.read(directory, rules, newestBytes);
            this.torn = log != null && log.torn();
            this.writer = log == null ? first() : resume(log);
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    @Override
    public Recovered recovered() {
        var once = recovered;
        recovered = Recovered.NOTHING;
        return once;
    }

    @Override
    public void replay(long from, Consumer<RaftEntry> consumer) throws IOException {
        if (from <= lastReplayIndex) {
            WalRecovery.replay(
                    directory, recoveredSegments, new WalRecovery.ReplayRange(from, lastReplayIndex, consumer));
        }
    }

    @Override
    public List<RaftEntry> read(EntryRange range) throws IOException {
        var names = Stream.concat(sealed.stream().map(WalRecovery.Segment::name), Stream.of(current));
        return reader.read(names.toList(), range);
    }

    /** Reports the current segment now, and every later one. */
    public void onNewSegment(SegmentListener next) throws IOException {
        listener = next;
        next.created(current.file());
    }

    /** Whether a torn write was truncated when the log was opened. */
    public boolean truncatedTornTail() {
        return torn;
    }

    /**
     * {@inheritDoc}
     *
     * <p>The hard state is written last, so its commit index is never recovered without the
     * entries.
     */
    @Override
    public void append(@Nullable HardState newState, List<RaftEntry> entries) throws IOException {
        guarded(() -> {
            for (var entry : entries) {
                add(entry);
            }
            if (newState != null) {
                add(new WalRecord.State(newState));
                hardState = newState;
            }
            writer.write();
        });
        if (writer.offset() > writer.file().size() / PREALLOCATE_DIVISOR) {
            directory.prepare(segmentBytes);
        }
    }

    @Override
    public void sync() throws IOException {
        guarded(writer::sync);
    }

    @Override
    public void release(long upToIndex) throws IOException {
        guarded(() -> {
            while (!sealed.isEmpty() && sealed.getFirst().highest() <= upToIndex) {
                delete(sealed.removeFirst().name());
            }
        });
    }

    @Override
    public void restart(LogPosition position, HardState newState) throws IOException {
        guarded(() -> {
            hardState = newState;
            last = position;
            rotate(new WalRecord.Header(true, position, newState), 0);
            while (!sealed.isEmpty()) {
                delete(sealed.removeFirst().name());
            }
        });
    }

    @Override
    public void close() throws IOException {
        try (directory;
                var file = writer.file()) {
            if (failure == null) {
                writer.sync();
            }
        }
    }

    private void add(RaftEntry entry) throws IOException {
        if (entry.index() > last.index() + 1) {
            throw new IllegalArgumentException(
                    "entry %d leaves a gap after entry %d".formatted(entry.index(), last.index()));
        }
        add(new WalRecord.Logged(entry));
        last = new LogPosition(entry.index(), entry.term());
        highest = Math.max(highest, entry.index());
    }

    private void add(WalRecord record) throws IOException {
        var size = WalFrame.size(record.length());
        if (writer.offset() + size > writer.file().size()) {
            writer.sync();
            rotate(new WalRecord.Header(false, last, hardState), size);
        }
        writer.add(record);
    }

    /** Seals the current segment, which is synced or of no use any more, and begins the next. */
    private void rotate(WalRecord.Header head, int recordBytes) throws IOException {
        writer.file().close();
        sealed.add(new WalRecovery.Segment(current, current.firstIndex() - 1, highest));
        begin(new SegmentName(current.number() + 1, last.index() + 1), head, recordBytes);
    }

    private void begin(SegmentName name, WalRecord.Header head, int recordBytes) throws IOException {
        var chain = head.fresh() ? 0 : writer.previous();
        var size = Math.max(segmentBytes, WalFrame.size(head.length()) + recordBytes);
        writer = create(name, chain, head, size);
        current = name;
        highest = last.index();
        listener.created(name.file());
    }

    private RecordWriter create(SegmentName name, int chain, WalRecord.Header head, int size) throws IOException {
        var temporary = name.file() + SegmentName.TEMPORARY;
        var file = directory.create(temporary, size);
        var tail = new RecordWriter.Tail(0, chain, 0);
        var created = new RecordWriter(buffer, file, name.number(), tail);
        created.add(head);
        created.sync();
        directory.rename(temporary, name.file());
        directory.sync();
        return created;
    }

    private RecordWriter first() throws IOException {
        deleteLeftovers();
        current = new SegmentName(0, 1);
        var size = Math.min(segmentBytes, FIRST_SEGMENT_BYTES);
        return create(current, 0, new WalRecord.Header(true, last, hardState), size);
    }

    /** Adopts the recovered log and repairs its files. This is the first write after opening. */
    private RecordWriter resume(WalRecovery.Result log) throws IOException {
        deleteLeftovers();
        for (var name : log.stale()) {
            delete(name);
        }
        recovered = log.recovered();
        lastReplayIndex = recovered.start().index();
        hardState = recovered.hardState();
        last = log.recovered().last();
        recoveredSegments = log.segments();
        sealed.addAll(log.segments().subList(0, log.segments().size() - 1));
        highest = log.segments().getLast().highest();
        current = log.last().name();
        if (log.torn()) {
            LOG.info("truncated a torn write at the end of {}/{}", directory.name(), current.file());
        }
        return repairTail(log.last());
    }

    /**
     * Rewrites the last segment from its last known synced offset: the data just read may exist
     * only in the page cache, even after a failed sync.
     */
    private RecordWriter repairTail(SegmentReader scan) throws IOException {
        var tail = scan.tail();
        var file = directory.open(current.file());
        try {
            file.write(tail.synced(), scan.repaired(tail.synced(), torn));
            file.force();
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
        var synced = new RecordWriter.Tail(tail.offset(), tail.previous(), tail.offset());
        return new RecordWriter(buffer, file, current.number(), synced);
    }

    private void deleteLeftovers() throws IOException {
        for (var file : directory.list()) {
            if (file.endsWith(".wal" + SegmentName.TEMPORARY)) {
                directory.delete(file);
            }
        }
    }

    /** Syncs after each deletion, so that a crash cannot leave a gap. */
    private void delete(SegmentName name) throws IOException {
        directory.delete(name.file());
        directory.sync();
    }

    private void guarded(DiskAction action) throws IOException {
        if (failure != null) {
            throw new IOException("the WAL is unusable after an earlier failure", failure);
        }
        try {
            action.run();
        } catch (IOException | RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private interface DiskAction {
        void run() throws IOException;
    }
}
