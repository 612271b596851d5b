package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.wal.LogStore.Recovered;

/**
 * A read-only scan of the WAL. It holds only one segment and the {@link NewestEntries} in memory,
 * however long the log is.
 */
final class WalRecovery {
    private final LogDirectory directory;
    private final WalRules rules;
    private final NewestEntries entries;
    private final List<Segment> segments = new ArrayList<>();
    private final List<SegmentName> stale = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private long highest;

    private WalRecovery(LogDirectory directory, WalRules rules, NewestEntries entries) {
        this.directory = directory;
        this.rules = rules;
        this.entries = entries;
    }

    /**
     * Reads and validates the whole log.
     *
     * @param maxBytes the limit on committed entries kept in memory
     * @return the result, or null if there is no segment
     */
    static @Nullable Result read(LogDirectory directory, WalRules rules, long maxBytes) throws IOException {
        var names = directory.list().stream()
                .flatMap(file -> SegmentName.read(file).stream())
                .sorted((a, b) -> Long.compareUnsigned(a.number(), b.number()))
                .toList();
        if (names.isEmpty()) {
            return null;
        }
        var newest = new NewestEntries(maxBytes, _ -> {});
        return new WalRecovery(directory, rules, newest).readAll(names);
    }

    /** Reads committed entries once more, from the log's segments. */
    static void replay(LogDirectory directory, List<Segment> segments, ReplayRange range) throws IOException {
        var recovery = new WalRecovery(directory, WalRules.STRICT, new NewestEntries(0, range::offer));
        @Nullable SegmentReader scan = null;
        for (var segment : range.in(segments)) {
            if (!range.done()) {
                scan = SegmentReader.of(directory, WalRules.STRICT, segment.name(), scan);
                recovery.readSegment(segment.name(), scan, scan.head());
            }
        }
    }

    private Result readAll(List<SegmentName> names) throws IOException {
        checkNumbers(names);
        @Nullable SegmentReader last = null;
        for (var name : names) {
            var before = last == null ? null : last.end();
            last = SegmentReader.of(directory, rules, name, last);
            var head = last.head();
            if (before != null && !head.fresh()) {
                before.check(last.chainedTo());
            }
            readSegment(name, last, head);
        }
        if (last == null) {
            throw new IllegalStateException("cannot read a WAL without segments");
        }
        var torn = last.checkTail();
        var recovered = new Recovered(recoveredHardState(), entries.start(), entries.all());
        return new Result(recovered, segments, stale, last, torn);
    }

    /**
     * A crash may keep the first entry of a term and lose the hard state written after it. The node
     * cannot have voted in that term, since a vote would have been synced.
     */
    private HardState recoveredHardState() {
        var term = entries.last().term();
        return term > hardState.term() ? new HardState(term, MemberId.NONE, hardState.commit()) : hardState;
    }

    private void checkNumbers(List<SegmentName> names) throws IOException {
        for (int i = 1; i < names.size(); i++) {
            if (names.get(i).number() != names.get(i - 1).number() + 1) {
                var place = directory.name() + "/" + names.get(i).file();
                throw new WalCorruptedException(place, 0, "the segment before it is missing");
            }
        }
    }

    private void readSegment(SegmentName name, SegmentReader scan, WalRecord.Header head) throws IOException {
        if (head.fresh()) {
            segments.forEach(segment -> stale.add(segment.name()));
            segments.clear();
        }
        if (segments.isEmpty()) {
            entries.restart(head.previous());
        }
        highest = head.previous().index();
        updateHardState(head.hardState());
        readEntries(scan);
        segments.add(new Segment(name, head.previous().index(), highest));
    }

    private void readEntries(SegmentReader scan) throws IOException {
        for (var record = scan.next(); record != null; record = scan.next()) {
            switch (record) {
                case WalRecord.State(var state) -> updateHardState(state);
                case WalRecord.Logged(var entry) -> addEntry(scan, entry);
                case WalRecord.Header _ -> throw scan.damaged(scan.tail().offset(), "duplicate segment header");
            }
        }
    }

    private void updateHardState(HardState state) {
        hardState = state;
        entries.committed(state.commit());
    }

    /**
     * Replaces the suffix from the entry's index. That index is at or before the start only if the
     * segment with the replaced entries was released; the log then restarts at this entry.
     */
    private void addEntry(SegmentReader scan, RaftEntry entry) throws IOException {
        if (entry.index() > entries.last().index() + 1) {
            throw scan.damaged(scan.tail().offset(), "entry " + entry.index() + " leaves a gap");
        }
        if (entry.index() <= entries.start().index()) {
            entries.restart(entry.position());
        } else {
            entries.put(entry);
        }
        highest = Math.max(highest, entry.index());
    }

    /**
     * A segment and its index range.
     *
     * @param before the log's last index when the segment was created
     * @param highest the highest index ever written to it, at least {@code before}
     */
    record Segment(SegmentName name, long before, long highest) {}

    /** An index range to replay, with the consumer of its entries. */
    static final class ReplayRange {
        private final long first;
        private final long last;
        private final Consumer<RaftEntry> reader;
        private long lastSeen;

        ReplayRange(long first, long last, Consumer<RaftEntry> reader) {
            this.first = first;
            this.last = last;
            this.reader = reader;
        }

        private void offer(RaftEntry entry) {
            lastSeen = entry.index();
            if (first <= lastSeen && lastSeen <= last) {
                reader.accept(entry);
            }
        }

        private boolean done() {
            return lastSeen >= last;
        }

        /** Returns the segments to read, from the last one created before the range begins. */
        private List<Segment> in(List<Segment> segments) {
            int from = segments.size() - 1;
            while (from > 0 && segments.get(from).before() >= first) {
                from--;
            }
            return segments.subList(from, segments.size());
        }
    }

    /**
     * The result of recovery.
     *
     * @param stale obsolete segments from before a log restart
     * @param last the last segment, read to its end
     * @param torn whether a torn write follows the last record
     */
    record Result(
            Recovered recovered, List<Segment> segments, List<SegmentName> stale, SegmentReader last, boolean torn) {}
}
