package turtlelab.node.state.mvcc;

import static turtlelab.node.state.mvcc.KvTables.COMPACTED;
import static turtlelab.node.state.mvcc.KvTables.META;
import static turtlelab.node.state.mvcc.KvTables.REVISION;
import static turtlelab.node.state.mvcc.KvTables.REVISIONS;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.KvCounters;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.mvcc.index.KeyAllocator;
import turtlelab.node.state.mvcc.index.KeyHistory;
import turtlelab.node.state.mvcc.index.KeyIndex;
import turtlelab.node.state.mvcc.index.KeyMemory;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.RetainedRows;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.StorageTable;

/**
 * The v3 MVCC store: every version of every key since the last compaction.
 *
 * <p>Versions are on disk in write order ({@link RevisionTable}). An in-memory {@link KeyIndex},
 * rebuilt by one scan on open, locates each key's versions. So a write appends and never searches
 * the disk.
 *
 * <p>Only the apply thread writes. Readers take no locks: they capture the published {@link
 * KvReader.Window} and ignore newer versions. Versions are removed only after their compaction is
 * published. A reader that races with one notices afterwards and returns COMPACTED, or retries if
 * it asked for the newest revision.
 */
public final class KvStore {
    /** Of a store that was never written to. */
    public static final long FIRST_REVISION = 1;

    private static final Bytes REMOVED = Bytes.utf8("removed");

    /**
     * The compacted revision of a store that was never compacted; etcd accepts a compaction to 0.
     */
    public static final long NEVER = -1;

    private final Storage storage;
    private final StorageTable meta;
    private final KeyIndex index;
    private final RevisionTable revisionTable;
    private final RetainedRows retained;
    private final KvCounters counts = new KvCounters();
    private final KvReader.Sources sources;
    private final LeaseTracker leaseTracker;
    private final Limits limits;
    private final KvCompaction compaction;
    private final KvHasher hasher;
    private KvReader.Window applied;
    private volatile KvReader.Window published;
    private volatile long retainedFrom = Long.MAX_VALUE;

    /** The revision of the newest compaction that has begun to remove versions. */
    private volatile long removedBefore;

    /**
     * The store's memory limits.
     *
     * @param maxResponseBytes the limit on keys and values in one response
     * @param keyAllocator allocates memory for long keys
     */
    public record Limits(long maxResponseBytes, KeyAllocator keyAllocator) {
        /** No leases. */
        public static final Limits NONE = new Limits(Long.MAX_VALUE, KeyAllocator.HEAP);
    }

    /** A lease lookup, and a listener for the keys attached to leases. Apply thread. */
    public interface LeaseTracker {
        /** No leases. */
        LeaseTracker NONE = _ -> false;

        /** Whether there is such a lease; a write with any other is refused. */
        boolean exists(long lease);

        /** A key has a new version, with a lease or with none, which is 0. */
        default void written(Bytes key, long lease) {}

        /** A key is gone. */
        default void deleted(Bytes key) {}
    }

    private KvStore(Storage storage, LeaseTracker leaseTracker, Limits limits, Consumer<KeyMemory> progress) {
        this.storage = storage;
        this.leaseTracker = leaseTracker;
        this.limits = limits;
        this.meta = storage.table(META);
        this.index = new KeyIndex(limits.keyAllocator);
        this.revisionTable = new RevisionTable(storage.table(REVISIONS));
        this.retained = new RetainedRows(storage, storage.table(REVISIONS));
        this.sources = new KvReader.Sources(index, revisionTable, counts);
        this.compaction = new KvCompaction(index, revisionTable, storage::uncommittedBytes);
        this.hasher = new KvHasher(index, revisionTable);
        this.applied = new KvReader.Window(rebuildIndex(progress), number(COMPACTED, NEVER));
        this.published = applied;
        this.removedBefore = applied.compacted();

        if (number(REMOVED, NEVER) < applied.compacted()) {
            compaction.begin(applied.compacted());
        }
    }

    /** Opens the store in its tables of the storage, reading every version once. */
    public static KvStore open(Storage storage, LeaseTracker leaseTracker, Limits limits) {
        return open(storage, leaseTracker, limits, _ -> {});
    }

    /** Does the same, and reports the memory of the index after each version. */
    public static KvStore open(
            Storage storage, LeaseTracker leaseTracker, Limits limits, Consumer<KeyMemory> progress) {
        return new KvStore(storage, leaseTracker, limits, progress);
    }

    /** A store without leases and without bounds. */
    public static KvStore open(Storage storage) {
        return open(storage, LeaseTracker.NONE, Limits.NONE);
    }

    /** Applies a write (or a read that came through the log), and returns its full response. */
    public KvResponse apply(Operation operation) {
        return apply(operation, ResponseBudget.UNLIMITED);
    }

    /**
     * Applies a write (or a read that came through the log).
     *
     * @param budget the budget for returned data, which is omitted if no client waits
     */
    public KvResponse apply(Operation operation, ResponseBudget budget) {
        var rejection = OperationValidator.rejection(operation, Integer.MAX_VALUE);
        if (rejection.isPresent()) {
            return new KvResponse.Refused(rejection.get());
        }
        var reader = new KvReader(sources, limits.maxResponseBytes, budget);
        var writer = new KvWriter(reader, leaseTracker, applied);
        var answer = writer.run(operation);
        reader.counter().endStep();
        applied = new KvReader.Window(writer.revision(), applied.compacted());
        return answer;
    }

    /** Deletes existing keys, in the order given and in one revision. */
    public void deleteAll(List<Bytes> keys) {
        var reader = new KvReader(sources, 0, ResponseBudget.NO_RESPONSE);
        var writer = new KvWriter(reader, leaseTracker, applied);
        writer.deleteAll(keys);
        reader.counter().endStep();
        applied = new KvReader.Window(writer.revision(), applied.compacted());
    }

    /** Compacts to a revision. Returns the rejection, or empty on success. */
    public Optional<Rejection> compact(long revision) {
        if (revision <= applied.compacted()) {
            return Optional.of(Rejection.COMPACTED);
        }
        if (revision > applied.revision()) {
            return Optional.of(Rejection.FUTURE_REVISION);
        }
        applied = new KvReader.Window(applied.revision(), revision);
        // The newest version may be a tombstone that is removed; the scan would then miss the
        // revision.
        put(REVISION, applied.revision());
        put(COMPACTED, revision);
        compaction.begin(revision);
        return Optional.empty();
    }

    /**
     * Bumps the revision and optionally marks it as compacted, so that clients that saw lost
     * revisions notice. Only for a store that has no readers yet.
     */
    public void bumpRevision(long count, boolean compacted) {
        applied = new KvReader.Window(applied.revision() + count, applied.compacted());
        put(REVISION, applied.revision());
        if (compacted) {
            compact(applied.revision());
        }
        published = applied;
    }

    /** The revision with everything applied so far, published or not. */
    public long revision() {
        return applied.revision();
    }

    /** The compacted revision with everything applied so far. */
    public long compacted() {
        return applied.compacted();
    }

    /** Lets readers see everything applied so far, then does a bounded part of a compaction. */
    public void publish() {
        boolean isNewCompaction = published.compacted() != applied.compacted();
        published = applied;
        if (isNewCompaction) {
            retained.freeze();
        }
        if (compaction.isRunning() && applied.compacted() < retainedFrom) {
            removedBefore = applied.compacted();
            compaction.step();
            if (!compaction.isRunning()) {
                put(REMOVED, applied.compacted());
            }
        }
    }

    /**
     * Whether a compaction still has versions to remove: more calls of {@link #publish} would do
     * it.
     */
    public boolean isCompacting() {
        return compaction.isRunning();
    }

    /** The published store, for any thread. */
    public KvView view() {
        return new View();
    }

    /** One pass over all versions; gives the newest revision among them. */
    private long rebuildIndex(Consumer<KeyMemory> progress) {
        var newest = new long[] {number(REVISION, FIRST_REVISION)};
        revisionTable.scan((packed, version) -> {
            var generation = new KeyHistory.Generation(version.createRevision(), version.version());
            var history = index.get(version.key());
            index.put(
                    version.key().raw(),
                    history == null ? KeyHistory.startingWith(packed, generation) : history.with(packed, generation));
            if (PackedRevision.isDeletion(packed)) {
                leaseTracker.deleted(version.key());
            } else {
                leaseTracker.written(version.key(), version.lease());
            }
            newest[0] = Math.max(newest[0], version.modRevision());
            progress.accept(index.memory());
        });
        return newest[0];
    }

    private long number(Bytes name, long otherwise) {
        var stored = meta.get(name);
        return stored == null ? otherwise : stored.asByteBuffer().getLong();
    }

    private void put(Bytes name, long number) {
        meta.put(name, Bytes.of(number));
    }

    /** Reads at the published revision, and retries after a concurrent compaction. */
    private <T> T read(Function<KvReader.Window, T> reading) {
        try (var _ = storage.pin()) {
            while (true) {
                var window = published;
                var answer = attempt(reading, window);
                if (published.compacted() == window.compacted()) {
                    if (answer == null) {
                        throw new IllegalStateException("a version is missing in the state file");
                    }
                    return answer;
                }
                if (answer instanceof RangeScan.Open outdated) {
                    outdated.close();
                }
            }
        }
    }

    private static <T> @Nullable T attempt(Function<KvReader.Window, T> reading, KvReader.Window window) {
        try {
            return reading.apply(window);
        } catch (KvReader.CompactedException _) {
            return null;
        }
    }

    /** What readers on any thread see. */
    private final class View implements KvView {
        @Override
        public long revision() {
            return published.revision();
        }

        @Override
        public long compactedRevision() {
            return published.compacted();
        }

        @Override
        public int keys() {
            return index.keys();
        }

        @Override
        public KeyMemory memory() {
            return index.memory();
        }

        @Override
        public KvCounters counters() {
            return counts;
        }

        @Override
        public KvHash hash(long revision) {
            return read(window -> hasher.hash(revision, window));
        }

        @Override
        public KvHash etcdHash(long revision, BiConsumer<Checksum, KvTables.Version> encoder) {
            return read(window -> hasher.etcdHash(revision, window, encoder));
        }

        @Override
        public RangeScan scan(Operation.Range range, ResponseBudget budget) {
            return read(window -> {
                var reader = new KvReader(sources, limits.maxResponseBytes, budget);
                return RangeScan.pinned(pin(), pin -> reader.scan(range, window, pin));
            });
        }

        @Override
        public PinnedVersions pin() {
            return new PinnedVersions(retained.open());
        }

        @Override
        public void retainHistoryFrom(long revision) {
            retainedFrom = revision;
        }

        @Override
        public OptionalLong positionAt(Bytes key, long revision) {
            var history = index.get(key);
            long position = history == null ? KeyHistory.NONE : history.at(revision);
            boolean exists = position != KeyHistory.NONE && !PackedRevision.isDeletion(position);
            return exists && revision >= published.compacted() ? OptionalLong.of(position) : OptionalLong.empty();
        }

        @Override
        public RevisionSpan.Hash sum(RevisionSpan span, long upTo) {
            return read(window -> hasher.of(span, upTo, window.compacted()));
        }

        @Override
        public KvResponse range(Operation.Range range, ResponseBudget budget) {
            return respond(range, budget);
        }

        /** Versions are removed after that is announced, so check after reading. */
        @Override
        public HistoryPage history(long first, long last, Predicate<Bytes> wanted) {
            try (var _ = storage.pin()) {
                var found = revisionTable.history(first, last, wanted);
                return PackedRevision.mainOf(first) < removedBefore ? HistoryPage.COMPACTED : found;
            }
        }

        @Override
        public KvResponse readOnlyTxn(Operation.Txn txn, ResponseBudget budget) {
            return respond(txn, budget);
        }

        @Override
        public KvResponse responseTo(AppliedWrite write, ResponseBudget budget) {
            return read(window -> write.readResponse(new KvReader(sources, limits.maxResponseBytes, budget), window));
        }

        private KvResponse respond(Operation operation, ResponseBudget budget) {
            var invalid = OperationValidator.rejection(operation, Integer.MAX_VALUE);
            if (invalid.isPresent()) {
                return new KvResponse.Refused(invalid.get());
            }
            return read(window -> {
                var reader = new KvReader(sources, limits.maxResponseBytes, budget);
                var answer = reader.respondAt(window, operation);
                reader.counter().endStep();
                return answer;
            });
        }
    }
}
