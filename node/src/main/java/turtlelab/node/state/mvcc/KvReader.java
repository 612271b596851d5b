package turtlelab.node.state.mvcc;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.KvCounters;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.mvcc.index.KeyHistory;
import turtlelab.node.state.mvcc.index.KeyIndex;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A reader for one request's ranges and transaction compares. It limits the total size of the
 * response. Not thread-safe.
 */
final class KvReader {
    /** The response bytes per version besides its key and value. */
    static final int OVERHEAD = 64;

    /** A part of the memory that a range has reserved by the time that it is found to be large. */
    private static final long MIN_BATCH_BYTES = 2 << 20;

    private static final int BATCH_BYTES_PER_KEY = 256;

    private final KeyIndex index;
    private final RevisionTable revisionTable;
    private final ResponseBudget budget;
    private final KvCounters.RequestCounter counter;
    private long bytesLeft;
    private boolean overBudget;

    /**
     * @param maxResponseBytes the limit on keys and values in the response; 0 if no client waits
     * @param budget the budget shared with other responses
     */
    @SuppressWarnings("ReferenceEquality") // A sentinel means that no client waits.
    KvReader(Sources sources, long maxResponseBytes, ResponseBudget budget) {
        this.index = sources.index;
        this.revisionTable = sources.revisionTable;
        this.counter = sources.counters.forRequest();
        this.budget = budget;
        this.bytesLeft = budget.equals(ResponseBudget.NO_RESPONSE) ? 0 : maxResponseBytes;
    }

    /** What all readers of a store share. */
    record Sources(KeyIndex index, RevisionTable revisionTable, KvCounters counters) {}

    /** Thrown when the response exceeds its limit. */
    static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLargeException() {
            super(null, null, false, false);
        }
    }

    /** Whether data for the response should still be read. */
    boolean isResponding() {
        return bytesLeft > 0;
    }

    /** Whether the response has exceeded its own limit or the shared budget. */
    boolean hasOverflowed() {
        return bytesLeft < 0;
    }

    /** Whether the shared budget has refused memory, so that the response may fit later. */
    boolean isOverBudget() {
        return overBudget;
    }

    /** Reserves space in the response; false if none is left. */
    boolean tryReserve(KeyValue version) {
        if (bytesLeft > 0) {
            var size = OVERHEAD + version.key().length() + version.value().length();
            overBudget = size < bytesLeft && !budget.tryReserve(size);
            bytesLeft = overBudget || size == bytesLeft ? -1 : bytesLeft - size;
        }
        return bytesLeft > 0;
    }

    /** The readable revisions: the newest, and the oldest that is still complete. */
    record Window(long revision, long compacted) {
        /** The rejection of a read at a revision (0 or less for the newest). */
        Optional<Rejection> rejection(long requested) {
            if (requested > revision) {
                return Optional.of(Rejection.FUTURE_REVISION);
            }
            return requested > 0 && requested < compacted ? Optional.of(Rejection.COMPACTED) : Optional.empty();
        }
    }

    /** Thrown when a compaction removed a version before the reader loaded it. */
    static final class CompactedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        CompactedException() {
            super(null, null, false, false);
        }
    }

    /**
     * Reads a range whose revision is {@link Window#rejection not rejected}.
     *
     * @throws TooLargeException if it does not fit into the response
     */
    KvResult.Ranged range(Operation.Range requested, Window window) {
        return range(requested, window, PackedRevision.lastOf(window.revision));
    }

    /** Reads a range as a transaction saw it when the newest version had this packed revision. */
    KvResult.Ranged range(Operation.Range requested, Window window, long newest) {
        var selection = select(requested, window, newest, bytesLeft / OVERHEAD + 1);
        return selection.result(load(selection.positions, requested.options()));
    }

    /** Runs a range or a transaction that writes nothing. */
    KvResponse respondAt(Window window, Operation operation) {
        var plan = TxnPlan.of(List.of(operation), this, window);
        var rejection = plan.checkRanges(window);
        if (rejection.isPresent()) {
            if (operation instanceof Operation.Range) {
                counter.range(); // etcd finds this out by reading.
            }
            return new KvResponse.Refused(rejection.get());
        }
        try {
            var result = plan.read(this, window).getFirst();
            return new KvResponse.Success(
                    result instanceof KvResult.TxnDone(var succeeded, var responses, var _)
                            ? new KvResult.TxnDone(succeeded, responses, window.revision())
                            : result);
        } catch (TooLargeException _) {
            return new KvResponse.Refused(Rejection.ANSWER_TOO_LARGE);
        }
    }

    /** Selects a range's versions without loading them. Only their revisions take memory. */
    RangeScan scan(Operation.Range range, Window window, PinnedVersions pin) {
        var options = range.options();
        var rejection = window.rejection(options.revision());
        if (rejection.isPresent()) {
            return new RangeScan.Refused(rejection.get());
        }
        LongFunction<Bytes> versions = position -> pin.loadStored(position, !options.keysOnly());
        try {
            var selection = select(range, window, PackedRevision.lastOf(window.revision), Long.MAX_VALUE);
            var positions = selection.positions;
            if (!budget.tryReserve((long) Long.BYTES * positions.length)) {
                return new RangeScan.Refused(Rejection.ANSWER_TOO_LARGE);
            }
            long batchBytes = reserveBatch(positions.length);
            return new RangeScan.Open(
                    selection.result(List.of()), () -> new VersionPrefetcher(positions, versions, batchBytes), pin);
        } catch (TooLargeException _) {
            return new RangeScan.Refused(Rejection.ANSWER_TOO_LARGE);
        }
    }

    /** A range of very many keys reads in larger batches, if other responses leave room. */
    private long reserveBatch(int keys) {
        long wanted = Math.min((long) keys * BATCH_BYTES_PER_KEY, bytesLeft / 2);
        return wanted > MIN_BATCH_BYTES && budget.tryReserveSpare(wanted - MIN_BATCH_BYTES) ? wanted : MIN_BATCH_BYTES;
    }

    /** The packed revisions of a range's results, in their order. */
    @SuppressWarnings("ArrayRecordComponent") // may have millions of elements
    private record Selection(long[] positions, long total, boolean more, Window window) {
        KvResult.Ranged result(List<KeyValue> found) {
            return new KvResult.Ranged(found, total, more, window.revision);
        }
    }

    private Selection select(Operation.Range range, Window window, long newest, long maxKeys) {
        var options = range.options();
        long last = options.revision() > 0 ? PackedRevision.lastOf(options.revision()) : newest;
        if (options.countOnly() || !RangeSelector.isNeededFor(options)) {
            var limit = options.limit() <= 0 ? maxKeys : Math.min(options.limit(), maxKeys);
            var matches = new Matches(options.countOnly() ? 0 : limit);
            walk(range.range(), last, matches);
            return new Selection(
                    matches.positions(), matches.total, !options.countOnly() && matches.total > limit, window);
        }
        var selector = new RangeSelector(options, this::load, bytesLeft);
        walk(range.range(), last, selector);
        if (!selector.mayFit()) {
            bytesLeft = -1;
            throw new TooLargeException();
        }
        return new Selection(selector.positions(), selector.total(), selector.hasMore(), window);
    }

    KeyIndex index() {
        return index;
    }

    RevisionTable revisions() {
        return revisionTable;
    }

    KvCounters.RequestCounter counter() {
        return counter;
    }

    /** Whether all compares hold. */
    boolean holds(List<Compare> compares, Window window) {
        return compares.stream().allMatch(compare -> holds(compare, window));
    }

    /** The key's version now; null when it does not exist. */
    @Nullable
    KeyValue current(Bytes key) {
        var history = index.get(key);
        return history == null || !history.isLive() ? null : load(history.newest(), true);
    }

    private boolean holds(Compare compare, Window window) {
        counter.range();
        var matches = new Matches(Long.MAX_VALUE);
        walk(compare.range(), PackedRevision.lastOf(window.revision), matches);
        if (matches.total == 0) {
            return !(compare.operand() instanceof Compare.Operand.Value) && holds(compare, Missing.KEY);
        }
        var withValue = compare.operand() instanceof Compare.Operand.Value;
        return Arrays.stream(matches.positions()).allMatch(position -> holds(compare, load(position, withValue)));
    }

    private static boolean holds(Compare compare, KeyValue stored) {
        var order = switch (compare.operand()) {
            case Compare.Operand.Version(var version) -> Long.compare(stored.version(), version);
            case Compare.Operand.CreateRevision(var revision) -> Long.compare(stored.createRevision(), revision);
            case Compare.Operand.ModRevision(var revision) -> Long.compare(stored.modRevision(), revision);
            case Compare.Operand.Value(var value) -> stored.value().compareTo(value);
            case Compare.Operand.Lease(var lease) -> Long.compare(stored.lease(), lease);
        };
        return switch (compare.relation()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
        };
    }

    /** A visitor of the live keys of a range, in key order. */
    interface KeyVisitor {
        void visit(KeyHistory history, long position);
    }

    /** Visits the keys that are live after the version with the packed revision {@code last}. */
    private void walk(KeyRange range, long last, KeyVisitor visitor) {
        if (range.isSingle()) {
            var history = index.get(range.key());
            if (history != null) {
                visitIfLive(history, last, visitor);
            }
            return;
        }
        for (var cursor = index.in(range); cursor.next(); ) {
            visitIfLive(cursor.history(), last, visitor);
        }
    }

    private static void visitIfLive(KeyHistory history, long last, KeyVisitor visitor) {
        var position = history.upTo(last);
        if (position != KeyHistory.NONE && !PackedRevision.isDeletion(position)) {
            visitor.visit(history, position);
        }
    }

    private KeyValue load(long position, boolean withValue) {
        var version = revisionTable.load(position, withValue);
        if (version == null) {
            throw new CompactedException();
        }
        return version;
    }

    private List<KeyValue> load(long[] positions, RangeOptions options) {
        var found = new ArrayList<KeyValue>(positions.length);
        for (var position : positions) {
            var version = load(position, !options.keysOnly());
            if (!tryReserve(version)) {
                throw new TooLargeException();
            }
            found.add(version);
        }
        return found;
    }

    /** The result of a scan: the number of live keys, and the positions of the first ones. */
    private static final class Matches implements KeyVisitor {
        private final long limit;
        private long[] positions = new long[1];
        private int size;
        private long total;

        Matches(long limit) {
            this.limit = limit;
        }

        @Override
        public void visit(KeyHistory history, long position) {
            if (total++ < limit) {
                if (size == positions.length) {
                    positions = Arrays.copyOf(positions, size + size / 2 + 8);
                }
                positions[size++] = position;
            }
        }

        long[] positions() {
            return size == positions.length ? positions : Arrays.copyOf(positions, size);
        }
    }

    /** What a compare sees for a missing key. */
    private static final class Missing {
        static final KeyValue KEY = new KeyValue(Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0, 0);
    }
}
