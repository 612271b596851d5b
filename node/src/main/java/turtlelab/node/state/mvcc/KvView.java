package turtlelab.node.state.mvcc;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.KvCounters;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.ResponseBudget;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.mvcc.index.KeyMemory;
import turtlelab.node.state.mvcc.index.PackedRevision;

/** The v3 key space for readers. */
public interface KvView {
    /** The newest published revision; 1 on a fresh store. */
    long revision();

    /** The compacted revision; 0 or less if nothing was compacted. */
    long compactedRevision();

    /** The number of indexed keys, including deleted ones that are not yet compacted. */
    int keys();

    /** The memory that these keys use on this member. */
    KeyMemory memory();

    /** Operation counters since this member opened its state. */
    KvCounters counters();

    /** A checksum up to a revision, 0 for the newest. Slow: reads every version. */
    KvHash hash(long revision);

    /** The checksum that etcd's HashKV gives, with each version added in etcd's encoding. */
    KvHash etcdHash(long revision, BiConsumer<Checksum, KvTables.Version> encoder);

    /** Opens a range of any size, to be read key by key. */
    RangeScan scan(Operation.Range range, ResponseBudget budget);

    /** Pins the versions that are readable now, for a response that is sent from disk. */
    PinnedVersions pin();

    /**
     * Delays the removal of compacted events from a revision on, so that {@link #history} still returns them. Each call
     * replaces the last one. It is for the watch thread, which never waits for a client.
     */
    void retainHistoryFrom(long revision);

    /** The position of a key's version at a revision; empty if the key is absent there, or that is compacted. */
    OptionalLong positionAt(Bytes key, long revision);

    /** A checksum of a part of history, up to a published revision. */
    RevisionSpan.Hash sum(RevisionSpan span, long upTo);

    /** Reads a range; a refusal is COMPACTED, FUTURE_REVISION or EMPTY_KEY. */
    default KvResponse range(Operation.Range range) {
        return range(range, ResponseBudget.UNLIMITED);
    }

    /** As {@link #range(Operation.Range)}, or ANSWER_TOO_LARGE if the budget refuses memory. */
    KvResponse range(Operation.Range range, ResponseBudget budget);

    /**
     * Reads the first events between two positions, as many as fit into a small page. Positions are packed revisions,
     * so a page may end within a revision. The last position must be published.
     *
     * @param keyFilter selects the keys
     */
    HistoryPage history(long first, long last, Predicate<Bytes> keyFilter);

    /** Adds the key's previous version to an event, unless there was none or it is compacted. */
    default Event withPrevious(Event event) {
        if (event.isCreation()) {
            return event; // A transaction may have deleted the key first, in an earlier generation.
        }
        var before = new Operation.Range(
                KeyRange.single(event.kv().key()), RangeOptions.asOf(event.kv().modRevision() - 1));
        return range(before) instanceof KvResponse.Success(KvResult.Ranged(var found, var _, var _, var _))
                        && !found.isEmpty()
                ? new Event(event.position(), event.kv(), found.getFirst())
                : event;
    }

    /** Runs a transaction that writes nothing; must not be called with one that does. */
    default KvResponse readOnlyTxn(Operation.Txn txn) {
        return readOnlyTxn(txn, ResponseBudget.UNLIMITED);
    }

    /** As {@link #readOnlyTxn(Operation.Txn)}, or ANSWER_TOO_LARGE if the budget refuses memory. */
    KvResponse readOnlyTxn(Operation.Txn txn, ResponseBudget budget);

    /** Reads the response to a published write from the history; a refusal is COMPACTED or ANSWER_TOO_LARGE. */
    KvResponse responseTo(AppliedWrite write, ResponseBudget budget);

    /**
     * A change of a key; a deletion has only key and mod revision.
     *
     * @param position its packed revision
     * @param previous the key's previous version, if requested and present
     */
    record Event(long position, KeyValue kv, @Nullable KeyValue previous) {
        private static final long OVERHEAD = 128;

        public boolean isDeletion() {
            return PackedRevision.isDeletion(position);
        }

        public boolean isCreation() {
            return !isDeletion() && kv.createRevision() == kv.modRevision();
        }

        public Event withoutPrevious() {
            return previous == null ? this : new Event(position, kv, null);
        }

        /** About how much memory it takes, in bytes. */
        public long estimatedSize() {
            var before = previous == null
                    ? 0
                    : previous.key().length() + previous.value().length();
            return OVERHEAD + kv.key().length() + kv.value().length() + before;
        }
    }

    /**
     * A page of events.
     *
     * @param events in revision order
     * @param next the first position that was not scanned
     * @param isCompacted whether a compaction has begun to remove its start; then there are no events
     */
    record HistoryPage(List<Event> events, long next, boolean isCompacted) {
        static final HistoryPage COMPACTED = new HistoryPage(List.of(), 0, true);
    }
}
