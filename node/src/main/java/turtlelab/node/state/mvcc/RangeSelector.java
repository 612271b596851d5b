package turtlelab.node.state.mvcc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.index.KeyHistory;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A collector of the results of a filtered or sorted range. The index has the sort keys of the
 * newest versions; older ones are loaded without values, and values only to sort by value. It
 * retains only the top entries of a limited range, and never more than fits into the response. Not
 * thread-safe.
 */
final class RangeSelector implements KvReader.KeyVisitor {
    /** No limit other than the response size. */
    private static final long ALL = Long.MAX_VALUE;

    private final RangeOptions options;
    private final Loader loader;
    private final long maxBytes;
    private final long maxKept;
    private final Comparator<Candidate> order;
    private final PriorityQueue<Candidate> kept;
    private long found;
    private long passed;
    private long keptBytes;

    /**
     * Creates an empty selector.
     *
     * @param maxBytes how many bytes the response may hold
     */
    RangeSelector(RangeOptions options, Loader loader, long maxBytes) {
        this.options = options;
        this.loader = loader;
        this.maxBytes = maxBytes;
        var limit = options.limit();
        this.maxKept = limit > 0 && limit <= maxBytes / KvReader.OVERHEAD ? limit : ALL;
        this.order = order();
        this.kept = new PriorityQueue<>(order.reversed());
    }

    /** Reads a version. */
    interface Loader {
        KeyValue load(long position, boolean withValue);
    }

    /**
     * A version that may be returned.
     *
     * @param rank its sort key, unless sorted by value
     * @param number its position in key order, which breaks ties
     * @param bytes its known size
     * @param value set if sorted by value and within the memory limit
     */
    private record Candidate(
            long position,
            long rank,
            long number,
            long bytes,
            @Nullable Bytes value) {}

    /** Whether the range needs sorting or filtering. */
    static boolean isNeededFor(RangeOptions options) {
        return isSorted(options) || hasCreateBound(options) || hasModBound(options);
    }

    @Override
    public void visit(KeyHistory history, long position) {
        found++;
        if (passesMod(PackedRevision.mainOf(position))) {
            var generation = needsGeneration() ? generation(history, position) : KeyHistory.Generation.DELETED;
            if (passesCreate(generation.createRevision())) {
                passed++;
                consider(position, generation);
            }
        }
    }

    /** The number of keys before filtering, as etcd counts. */
    long total() {
        return found;
    }

    /** Whether more keys passed the filters than the limit allows. */
    boolean hasMore() {
        return options.limit() > 0 && passed > options.limit();
    }

    /** Whether the results may fit into the response. */
    boolean mayFit() {
        return keptBytes <= maxBytes || (options.keysOnly() && maxKept != ALL);
    }

    /** The packed revisions of the results, in result order. */
    long[] positions() {
        var sorted = new ArrayList<>(kept);
        sorted.sort(order);
        return sorted.stream().mapToLong(Candidate::position).toArray();
    }

    private void consider(long position, KeyHistory.Generation generation) {
        if (maxKept == ALL && keptBytes > maxBytes) {
            return; // The response is already too large.
        }
        var candidate = candidate(position, generation);
        if (kept.size() == maxKept) {
            var worst = kept.element();
            if (order.compare(candidate, worst) > 0) {
                return;
            }
            kept.remove();
            keptBytes -= worst.bytes();
        }
        kept.add(retained(candidate));
        keptBytes += candidate.bytes();
    }

    private Candidate candidate(long position, KeyHistory.Generation generation) {
        var rank = switch (options.target()) {
            case KEY -> found;
            case VERSION -> generation.version();
            case CREATE -> generation.createRevision();
            case MOD -> PackedRevision.mainOf(position);
            case VALUE -> 0;
        };
        if (options.target() != RangeOptions.SortTarget.VALUE) {
            return new Candidate(position, rank, found, KvReader.OVERHEAD, null);
        }
        var value = loader.load(position, true).value();
        return new Candidate(position, rank, found, KvReader.OVERHEAD + value.length(), value);
    }

    /** Values beyond the memory limit are dropped, and reloaded for each comparison. */
    private Candidate retained(Candidate it) {
        return it.value() == null || keptBytes + it.bytes() <= maxBytes
                ? it
                : new Candidate(it.position(), it.rank(), it.number(), it.bytes(), null);
    }

    private KeyHistory.Generation generation(KeyHistory history, long position) {
        if (position == history.newest()) {
            return history.generation();
        }
        var version = loader.load(position, false);
        return new KeyHistory.Generation(version.createRevision(), version.version());
    }

    private boolean needsGeneration() {
        return hasCreateBound(options)
                || options.target() == RangeOptions.SortTarget.CREATE
                || options.target() == RangeOptions.SortTarget.VERSION;
    }

    private boolean passesMod(long revision) {
        return (options.minMod() == 0 || revision >= options.minMod())
                && (options.maxMod() == 0 || revision <= options.maxMod());
    }

    private boolean passesCreate(long revision) {
        return (options.minCreate() == 0 || revision >= options.minCreate())
                && (options.maxCreate() == 0 || revision <= options.maxCreate());
    }

    private static boolean hasModBound(RangeOptions options) {
        return options.minMod() != 0 || options.maxMod() != 0;
    }

    private static boolean hasCreateBound(RangeOptions options) {
        return options.minCreate() != 0 || options.maxCreate() != 0;
    }

    /** Keys arrive in key order; other targets sort ascending by default. */
    private static boolean isSorted(RangeOptions options) {
        return options.target() != RangeOptions.SortTarget.KEY || options.order() == RangeOptions.SortOrder.DESCENDING;
    }

    /** The best first; ties stay in the order of the keys. */
    private Comparator<Candidate> order() {
        Comparator<Candidate> ascending = options.target() == RangeOptions.SortTarget.VALUE
                ? Comparator.comparing(this::value)
                : Comparator.comparingLong(Candidate::rank);
        var descending = options.order() == RangeOptions.SortOrder.DESCENDING;
        return (descending ? ascending.reversed() : ascending).thenComparingLong(Candidate::number);
    }

    private Bytes value(Candidate candidate) {
        var value = candidate.value();
        return value == null ? loader.load(candidate.position(), true).value() : value;
    }
}
