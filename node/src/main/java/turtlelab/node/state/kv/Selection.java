package turtlelab.node.state.kv;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.kv.index.KeyHistory;
import turtlelab.node.state.kv.index.Packed;

/**
 * A collector of the results of a filtered or sorted range. The index has the sort keys of the newest versions; older ones are loaded without values, and values only to sort by value. It retains only the top entries of a limited range, and never more than fits into the response. Not thread-safe.
 */
final class Selection implements KvReader.Finds {
    /**
 * No limit other than the response size.
 */
    private static final long ALL = Long.MAX_VALUE;

    private final RangeOptions options;
    private final Loading loading;
    private final long room;
    private final long most;
    private final Comparator<Candidate> order;
    private final PriorityQueue<Candidate> kept;
    private long found;
    private long passed;
    private long keptBytes;

    /**
 * Creates an empty selector.
 * @param room how many bytes the response may hold
 */
    Selection(RangeOptions options, Loading loading, long room) {
        this.options = options;
        this.loading = loading;
        this.room = room;
        var limit = options.limit();
        this.most = limit > 0 && limit <= room / KvReader.OVERHEAD ? limit : ALL;
        this.order = order();
        this.kept = new PriorityQueue<>(order.reversed());
    }

    /** Reads a version. */
    interface Loading {
        KeyValue load(long place, boolean withValue);
    }

    /**
 * A version that may be returned.
 * @param rank its sort key, unless sorted by value
 * @param number its position in key order, which breaks ties
 * @param bytes its known size
 * @param value set if sorted by value and within the memory limit
 */
    private record Candidate(
            long place, long rank, long number, long bytes, @Nullable Bytes value) {}

    /**
 * Whether the range needs sorting or filtering.
 */
    static boolean isNeededFor(RangeOptions options) {
        return isSorted(options) || hasCreateBound(options) || hasModBound(options);
    }

    @Override
    public void found(KeyHistory history, long place) {
        found++;
        if (passesMod(Packed.mainOf(place))) {
            var life = needsLife() ? life(history, place) : KeyHistory.Life.OVER;
            if (passesCreate(life.createRevision())) {
                passed++;
                consider(place, life);
            }
        }
    }

    /**
 * The number of keys before filtering, as etcd counts.
 */
    long total() {
        return found;
    }

    /**
 * Whether more keys passed the filters than the limit allows.
 */
    boolean hasMore() {
        return options.limit() > 0 && passed > options.limit();
    }

    /**
 * Whether the results may fit into the response.
 */
    boolean mayFit() {
        return keptBytes <= room || (options.keysOnly() && most != ALL);
    }

    /**
 * The packed revisions of the results, in result order.
 */
    List<Long> places() {
        var sorted = new ArrayList<>(kept);
        sorted.sort(order);
        return sorted.stream().map(Candidate::place).toList();
    }

    private void consider(long place, KeyHistory.Life life) {
        if (most == ALL && keptBytes > room) {
            return; // The response is already too large.
        }
        var candidate = candidate(place, life);
        if (kept.size() == most) {
            var worst = kept.element();
            if (order.compare(candidate, worst) > 0) {
                return;
            }
            kept.remove();
            keptBytes -= worst.bytes();
        }
        kept.add(remembered(candidate));
        keptBytes += candidate.bytes();
    }

    private Candidate candidate(long place, KeyHistory.Life life) {
        var rank =
                switch (options.target()) {
                    case KEY -> found;
                    case VERSION -> life.version();
                    case CREATE -> life.createRevision();
                    case MOD -> Packed.mainOf(place);
                    case VALUE -> 0;
                };
        if (options.target() != RangeOptions.SortTarget.VALUE) {
            return new Candidate(place, rank, found, KvReader.OVERHEAD, null);
        }
        var value = loading.load(place, true).value();
        return new Candidate(place, rank, found, KvReader.OVERHEAD + value.length(), value);
    }

    /**
 * Values beyond the memory limit are dropped, and reloaded for each comparison.
 */
    private Candidate remembered(Candidate it) {
        return it.value() == null || keptBytes + it.bytes() <= room
                ? it
                : new Candidate(it.place(), it.rank(), it.number(), it.bytes(), null);
    }

    private KeyHistory.Life life(KeyHistory history, long place) {
        if (place == history.newest()) {
            return history.life();
        }
        var version = loading.load(place, false);
        return new KeyHistory.Life(version.createRevision(), version.version());
    }

    private boolean needsLife() {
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

    /**
 * Keys arrive in key order; other targets sort ascending by default.
 */
    private static boolean isSorted(RangeOptions options) {
        return options.target() != RangeOptions.SortTarget.KEY
                || options.order() == RangeOptions.SortOrder.DESCENDING;
    }

    /** The best first; ties stay in the order of the keys. */
    private Comparator<Candidate> order() {
        Comparator<Candidate> ascending =
                options.target() == RangeOptions.SortTarget.VALUE
                        ? Comparator.comparing(this::value)
                        : Comparator.comparingLong(Candidate::rank);
        var descending = options.order() == RangeOptions.SortOrder.DESCENDING;
        return (descending ? ascending.reversed() : ascending).thenComparingLong(Candidate::number);
    }

    private Bytes value(Candidate candidate) {
        var value = candidate.value();
        return value == null ? loading.load(candidate.place(), true).value() : value;
    }
}
