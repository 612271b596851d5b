package turtlelab.node.consensus.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.log.LogStore.Recovered;

/**
 * A read-only scan of the WAL. It holds only one segment and the {@link NewestEntries} in memory, however long the log is.
 */
final class Recovery {
    private final LogDirectory directory;
    private final WalRules rules;
    private final NewestEntries entries;
    private final List<Segment> segments = new ArrayList<>();
    private final List<SegmentName> stale = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private long highest;

    private Recovery(LogDirectory directory, WalRules rules, NewestEntries entries) {
        this.directory = directory;
        this.rules = rules;
        this.entries = entries;
    }

    /**
 * Reads and validates the whole log.
 * @param mostBytes the limit on committed entries kept in memory
 * @return the result, or null if there is no segment
 */
    static @Nullable Found read(LogDirectory directory, WalRules rules, long mostBytes)
            throws IOException {
        var names =
                directory.list().stream()
                        .flatMap(file -> SegmentName.read(file).stream())
                        .sorted((a, b) -> Long.compareUnsigned(a.number(), b.number()))
                        .toList();
        if (names.isEmpty()) {
            return null;
        }
        var newest = new NewestEntries(mostBytes, _ -> {});
        return new Recovery(directory, rules, newest).readAll(names);
    }

    /** Reads committed entries once more, from the log's segments. */
    static void replay(LogDirectory directory, List<Segment> segments, Stretch wanted)
            throws IOException {
        var recovery = new Recovery(directory, WalRules.STRICT, new NewestEntries(0, wanted::pass));
        @Nullable SegmentScan scan = null;
        for (var segment : wanted.in(segments)) {
            if (!wanted.done()) {
                scan = SegmentScan.of(directory, WalRules.STRICT, segment.name(), scan);
                recovery.take(segment.name(), scan, scan.head());
            }
        }
    }

    private Found readAll(List<SegmentName> names) throws IOException {
        checkNumbers(names);
        @Nullable SegmentScan last = null;
        for (var name : names) {
            var before = last == null ? null : last.end();
            last = SegmentScan.of(directory, rules, name, last);
            var head = last.head();
            if (before != null && !head.fresh()) {
                before.check(last.chainedTo());
            }
            take(name, last, head);
        }
        if (last == null) {
            throw new IllegalStateException("cannot read a WAL without segments");
        }
        var torn = last.checkTail();
        var recovered = new Recovered(reachedState(), entries.start(), entries.all());
        return new Found(recovered, segments, stale, last, torn);
    }

    /**
 * A crash may keep the first entry of a term and lose the hard state written after it. The node cannot have voted in that term, since a vote would have been synced.
 */
    private HardState reachedState() {
        var term = entries.last().term();
        return term > hardState.term()
                ? new HardState(term, MemberId.NONE, hardState.commit())
                : hardState;
    }

    private void checkNumbers(List<SegmentName> names) throws IOException {
        for (int i = 1; i < names.size(); i++) {
            if (names.get(i).number() != names.get(i - 1).number() + 1) {
                var place = directory.name() + "/" + names.get(i).file();
                throw new WalCorruptedException(place, 0, "the segment before it is missing");
            }
        }
    }

    private void take(SegmentName name, SegmentScan scan, WalRecord.Head head) throws IOException {
        if (head.fresh()) {
            segments.forEach(segment -> stale.add(segment.name()));
            segments.clear();
        }
        if (segments.isEmpty()) {
            entries.restart(head.previous());
        }
        highest = head.previous().index();
        reached(head.hardState());
        readEntries(scan);
        segments.add(new Segment(name, head.previous().index(), highest));
    }

    private void readEntries(SegmentScan scan) throws IOException {
        for (var record = scan.next(); record != null; record = scan.next()) {
            switch (record) {
                case WalRecord.State(var state) -> reached(state);
                case WalRecord.Logged(var entry) -> place(scan, entry);
                case WalRecord.Head _ -> throw scan.damaged(scan.tail().offset(), "duplicate segment header");
            }
        }
    }

    private void reached(HardState state) {
        hardState = state;
        entries.committed(state.commit());
    }

    /**
 * Replaces the suffix from the entry's index. That index is at or before the start only if the segment with the replaced entries was released; the log then restarts at this entry.
 */
    private void place(SegmentScan scan, Entry entry) throws IOException {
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
 * @param before the log's last index when the segment was created
 * @param highest the highest index ever written to it, at least {@code before}
 */
    record Segment(SegmentName name, long before, long highest) {}

    /**
 * An index range to replay, with the consumer of its entries.
 */
    static final class Stretch {
        private final long first;
        private final long last;
        private final Consumer<Entry> reader;
        private long passed;

        Stretch(long first, long last, Consumer<Entry> reader) {
            this.first = first;
            this.last = last;
            this.reader = reader;
        }

        private void pass(Entry entry) {
            passed = entry.index();
            if (first <= passed && passed <= last) {
                reader.accept(entry);
            }
        }

        private boolean done() {
            return passed >= last;
        }

        /**
 * Returns the segments to read, from the last one created before the range begins.
 */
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
 * @param stale obsolete segments from before a log restart
 * @param last the last segment, read to its end
 * @param torn whether a torn write follows the last record
 */
    record Found(
            Recovered recovered,
            List<Segment> segments,
            List<SegmentName> stale,
            SegmentScan last,
            boolean torn) {}
}
