package turtlelab.node.state.kv;

import static turtlelab.node.state.kv.KvTables.COMPACTED;
import static turtlelab.node.state.kv.KvTables.META;
import static turtlelab.node.state.kv.KvTables.REVISION;
import static turtlelab.node.state.kv.KvTables.REVISIONS;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.AnswerRoom;
import turtlelab.node.state.KvCounts;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.kv.index.KeyHistory;
import turtlelab.node.state.kv.index.KeyIndex;
import turtlelab.node.state.kv.index.KeyMemory;
import turtlelab.node.state.kv.index.NameRoom;
import turtlelab.node.state.kv.index.Packed;
import turtlelab.node.state.sum.Stretch;
import turtlelab.node.storage.Parts;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.Table;

/**
 * The v3 MVCC store: every version of every key since the last compaction. <p>Versions are on disk in write order ({@link Revisions}). An in-memory {@link KeyIndex}, rebuilt by one scan on open, locates each key's versions. So a write appends and never searches the disk. <p>Only the apply thread writes. Readers take no locks: they capture the published {@link KvReader.Moment} and ignore newer versions. Versions are removed only after their compaction is published. A reader that races with one notices afterwards and returns COMPACTED, or retries if it asked for the newest revision.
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
    private final Table meta;
    private final KeyIndex index;
    private final Revisions revisions;
    private final KvCounts counts = new KvCounts();
    private final KvReader.Sources sources;
    private final Leases leases;
    private final Bounds bounds;
    private final Compaction compaction;
    private final Checksum checksum;
    private KvReader.Moment applied;
    private volatile KvReader.Moment published;

    /**
 * The store's memory limits.
 * @param parts flushes a request's changes when they grow too large
 * @param answerBytes the limit on keys and values in one response
 * @param names allocates memory for long keys
 */
    public record Bounds(Parts parts, long answerBytes, NameRoom names) {
        /**
 * No leases.
 */
        public static final Bounds NONE = new Bounds(Parts.NONE, Long.MAX_VALUE, NameRoom.HEAP);
    }

    /**
 * A lease lookup, and a listener for the keys attached to leases. Apply thread.
 */
    public interface Leases {
        /**
 * No leases.
 */
        Leases NONE = _ -> false;

        /** Whether there is such a lease; a write with any other is refused. */
        boolean exists(long lease);

        /** A key has a new version, with a lease or with none, which is 0. */
        default void written(Bytes key, long lease) {}

        /** A key is gone. */
        default void deleted(Bytes key) {}
    }

    private KvStore(Storage storage, Leases leases, Bounds bounds, KeyIndex index) {
        this.storage = storage;
        this.leases = leases;
        this.bounds = bounds;
        this.meta = storage.table(META);
        this.index = index;
        this.revisions = new Revisions(storage, REVISIONS, bounds.parts);
        this.sources = new KvReader.Sources(index, revisions, counts);
        this.compaction = new Compaction(index, revisions, storage::uncommittedBytes);
        this.checksum = new Checksum(index, revisions);
        this.applied = new KvReader.Moment(rebuildIndex(), number(COMPACTED, NEVER));
        this.published = applied;
        index.settle();
        if (number(REMOVED, NEVER) < applied.compacted()) {
            compaction.begin(applied.compacted());
        }
    }

    /** Opens the store in its tables of the storage, reading every version once. */
    public static KvStore open(Storage storage, Leases leases, Bounds bounds) {
        return new KvStore(storage, leases, bounds, new KeyIndex(bounds.names));
    }

    /**
 * Opens the store that replaces this one, which must no longer change. The two share their common long keys, since two copies might not fit in memory.
 */
    public KvStore successor(Storage next, Leases leases) {
        return new KvStore(next, leases, bounds, index.successor());
    }

    /** A store without leases and without bounds. */
    public static KvStore open(Storage storage) {
        return open(storage, Leases.NONE, Bounds.NONE);
    }

    /**
 * Applies a write (or a read that came through the log), and returns its full response.
 */
    public KvAnswer apply(Operation operation) {
        return apply(operation, AnswerRoom.ALONE);
    }

    /**
 * Applies a write (or a read that came through the log).
 * @param room the budget for returned data, which is omitted if no client waits
 */
    public KvAnswer apply(Operation operation, AnswerRoom room) {
        var refusal = OperationCheck.refusal(operation, Integer.MAX_VALUE);
        if (refusal.isPresent()) {
            return new KvAnswer.Refused(refusal.get());
        }
        var reader = new KvReader(sources, bounds.answerBytes, room);
        var writer = new KvWriter(reader, leases, applied);
        var answer = writer.run(operation);
        reader.tally().endStep();
        applied = new KvReader.Moment(writer.revision(), applied.compacted());
        return answer;
    }

    /**
 * Deletes existing keys, in the order given and in one revision.
 */
    public void deleteAll(List<Bytes> keys) {
        var reader = new KvReader(sources, 0, AnswerRoom.NOBODY_WAITS);
        var writer = new KvWriter(reader, leases, applied);
        writer.deleteAll(keys);
        reader.tally().endStep();
        applied = new KvReader.Moment(writer.revision(), applied.compacted());
    }

    /**
 * Compacts to a revision. Returns the rejection, or empty on success.
 */
    public Optional<Rejection> compact(long revision) {
        if (revision <= applied.compacted()) {
            return Optional.of(Rejection.COMPACTED);
        }
        if (revision > applied.revision()) {
            return Optional.of(Rejection.FUTURE_REVISION);
        }
        applied = new KvReader.Moment(applied.revision(), revision);
        // The newest version may be a tombstone that is removed; the scan would then miss the revision.
        put(REVISION, applied.revision());
        put(COMPACTED, revision);
        compaction.begin(revision);
        return Optional.empty();
    }

    /**
 * Bumps the revision and optionally marks it as compacted, so that clients that saw lost revisions notice. Only for a store that has no readers yet.
 */
    public void skip(long count, boolean compacted) {
        applied = new KvReader.Moment(applied.revision() + count, applied.compacted());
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
        published = applied;
        if (compaction.isUnderWay()) {
            compaction.step();
            if (!compaction.isUnderWay()) {
                put(REMOVED, applied.compacted());
            }
        }
    }

    /**
     * Whether a compaction still has versions to remove: more calls of {@link #publish} would do
     * it.
     */
    public boolean isCompacting() {
        return compaction.isUnderWay();
    }

    /** The published store, for any thread. */
    public KvView view() {
        return new View();
    }

    /** One pass over all versions; gives the newest revision among them. */
    private long rebuildIndex() {
        var newest = new long[] {number(REVISION, FIRST_REVISION)};
        revisions.scan(
                (packed, version) -> {
                    var life = new KeyHistory.Life(version.createRevision(), version.version());
                    var history = index.get(version.key());
                    index.put(
                            version.key().raw(),
                            history == null
                                    ? KeyHistory.startingWith(packed, life)
                                    : history.with(packed, life));
                    if (Packed.isDeletion(packed)) {
                        leases.deleted(version.key());
                    } else {
                        leases.written(version.key(), version.lease());
                    }
                    newest[0] = Math.max(newest[0], version.modRevision());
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

    /**
 * Reads at the published revision, and retries after a concurrent compaction.
 */
    private <T> T read(Function<KvReader.Moment, T> reading) {
        try (var _ = storage.pin()) {
            while (true) {
                var moment = published;
                var answer = attempt(reading, moment);
                if (published.compacted() == moment.compacted()) {
                    if (answer == null) {
                        throw new IllegalStateException("a version is missing in the state file");
                    }
                    return answer;
                }
            }
        }
    }

    private static <T> @Nullable T attempt(
            Function<KvReader.Moment, T> reading, KvReader.Moment moment) {
        try {
            return reading.apply(moment);
        } catch (KvReader.Overtaken _) {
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
        public KvCounts counts() {
            return counts;
        }

        @Override
        public KvHash hash(long revision) {
            return read(moment -> checksum.hash(revision, moment));
        }

        @Override
        public Stretch.Sum sum(Stretch stretch, long upTo) {
            return read(moment -> checksum.of(stretch, upTo, moment.compacted()));
        }

        @Override
        public KvAnswer range(Operation.Range range, AnswerRoom room) {
            return answer(range, room);
        }

        /**
 * Versions are removed after their compaction is published, so check after reading.
 */
        @Override
        public History history(long from, long upTo, Predicate<Bytes> wanted) {
            try (var _ = storage.pin()) {
                var first = Math.max(from, FIRST_REVISION);
                var found = revisions.history(first, upTo, wanted);
                return from < published.compacted() ? History.GONE : found;
            }
        }

        @Override
        public KvAnswer readOnlyTxn(Operation.Txn txn, AnswerRoom room) {
            return answer(txn, room);
        }

        private KvAnswer answer(Operation operation, AnswerRoom room) {
            var never = OperationCheck.refusal(operation, Integer.MAX_VALUE);
            if (never.isPresent()) {
                return new KvAnswer.Refused(never.get());
            }
            return read(
                    moment -> {
                        var reader = new KvReader(sources, bounds.answerBytes, room);
                        var answer = answerAt(moment, operation, reader);
                        reader.tally().endStep();
                        return answer;
                    });
        }

        private static KvAnswer answerAt(
                KvReader.Moment moment, Operation operation, KvReader reader) {
            var plan = Plan.of(List.of(operation), reader, moment);
            var refusal = plan.refuseRanges(moment);
            if (refusal.isPresent()) {
                if (operation instanceof Operation.Range) {
                    reader.tally().range(); // etcd finds this out by reading.
                }
                return new KvAnswer.Refused(refusal.get());
            }
            try {
                var result = plan.read(reader, moment).getFirst();
                return new KvAnswer.Answered(
                        result instanceof KvResult.TxnDone(var succeeded, var answers, _)
                                ? new KvResult.TxnDone(succeeded, answers, moment.revision())
                                : result);
            } catch (KvReader.TooLarge _) {
                return new KvAnswer.Refused(reader.overflow().orElseThrow());
            }
        }
    }
}
