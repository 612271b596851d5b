package turtlelab.node.state.mvcc;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.KvCounters;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.index.KeyHistory;
import turtlelab.node.state.mvcc.index.KeyIndex;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * An executor of one write request. All its changes get the revision after {@code before}, with
 * ascending sub-revisions. A rejected request writes nothing, unless it is rejected for its
 * response size, which differs between members. Apply thread; single use.
 */
final class KvWriter {
    private final KeyIndex index;
    private final RevisionTable revisionTable;
    private final KvReader reader;
    private final KvCounters.RequestCounter counter;
    private final KvStore.LeaseTracker leaseTracker;
    private final KvReader.Window before;
    private int changes;
    private boolean inTxn;

    KvWriter(KvReader reader, KvStore.LeaseTracker leaseTracker, KvReader.Window before) {
        this.index = reader.index();
        this.revisionTable = reader.revisions();
        this.counter = reader.counter();
        this.leaseTracker = leaseTracker;
        this.reader = reader;
        this.before = before;
    }

    /** The store's revision with what was written so far. */
    long revision() {
        return changes == 0 ? before.revision() : before.revision() + 1;
    }

    KvResponse run(Operation operation) {
        var plan = TxnPlan.of(List.of(operation), reader, before);
        var rejection = operation instanceof Operation.Put put
                ? missingLease(put).or(() -> missingKey(put))
                : checkPuts(plan).or(() -> checkRanges(plan));
        if (rejection.isPresent()) {
            return new KvResponse.Refused(rejection.get());
        }
        if (operation instanceof Operation.Txn) {
            inTxn = true;
            counter.endStep();
        }
        var result = withRevision(perform(plan).getFirst());
        if (reader.isOverBudget()) {
            return new KvResponse.Deferred(new AppliedWrite(plan, before.revision()));
        }
        return reader.hasOverflowed()
                ? new KvResponse.Refused(Rejection.ANSWER_TOO_LARGE)
                : new KvResponse.Success(result);
    }

    /** A nested transaction's result has no revision; the outermost has the store's. */
    private KvResult withRevision(KvResult result) {
        return result instanceof KvResult.TxnDone(var succeeded, var results, var _)
                ? new KvResult.TxnDone(succeeded, results, revision())
                : result;
    }

    /** Inside a transaction etcd reports a missing key before a missing lease. */
    private Optional<Rejection> checkPuts(TxnPlan plan) {
        for (var step : plan.steps()) {
            var rejection = switch (step) {
                case TxnPlan.Single(Operation.Put put) -> missingKey(put).or(() -> missingLease(put));
                case TxnPlan.Single _ -> Optional.<Rejection>empty();
                case TxnPlan.Branch(var _, var inner) -> checkPuts(inner);
            };
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return Optional.empty();
    }

    private Optional<Rejection> missingLease(Operation.Put put) {
        return put.lease() != 0 && !leaseTracker.exists(put.lease())
                ? Optional.of(Rejection.LEASE_NOT_FOUND)
                : Optional.empty();
    }

    private Optional<Rejection> missingKey(Operation.Put put) {
        if (!keepsValueOrLease(put)) {
            return Optional.empty();
        }
        counter.range();
        var history = index.get(put.key());
        return history == null || !history.isLive() ? Optional.of(Rejection.KEY_NOT_FOUND) : Optional.empty();
    }

    private static boolean keepsValueOrLease(Operation.Put put) {
        return put.ignoreValue() || put.ignoreLease();
    }

    private Optional<Rejection> checkRanges(TxnPlan plan) {
        return plan.checkRanges(before);
    }

    private List<KvResult> perform(TxnPlan plan) {
        var results = new ArrayList<KvResult>(plan.steps().size());
        for (var step : plan.steps()) {
            results.add(
                    switch (step) {
                        case TxnPlan.Single(var operation) -> perform(operation);
                        case TxnPlan.Branch(var succeeded, var inner) ->
                            new KvResult.TxnDone(succeeded, perform(inner), 0);
                    });
        }
        return results;
    }

    private KvResult perform(Operation operation) {
        return switch (operation) {
            case Operation.Range range -> range(range);
            case Operation.Put put -> put(put);
            case Operation.Delete delete -> delete(delete);
            case Operation.Txn _ -> throw new IllegalStateException("a transaction must be planned as a branch");
        };
    }

    private KvResult range(Operation.Range range) {
        counter.range();
        if (reader.isResponding()) {
            try {
                return reader.range(range, new KvReader.Window(revision(), before.compacted()));
            } catch (KvReader.TooLargeException _) {
                // The response will report the overflow; the remaining writes still run.
            }
        }
        return new KvResult.Ranged(List.of(), 0, false, revision());
    }

    private KvResult put(Operation.Put put) {
        count(put);
        var history = index.get(put.key());
        var previous = needsPrevious(put) ? reader.current(put.key()) : null;
        var main = before.revision() + 1;
        var generation = history == null || !history.isLive()
                ? new KeyHistory.Generation(main, 1)
                : new KeyHistory.Generation(
                        history.generation().createRevision(),
                        history.generation().version() + 1);
        var packed = PackedRevision.revision(main, changes, false);
        var version = written(put, previous, generation);
        revisionTable.appendPut(packed, version);
        index.put(
                put.key().raw(),
                history == null ? KeyHistory.startingWith(packed, generation) : history.with(packed, generation));
        leaseTracker.written(put.key(), version.lease());
        changes++;
        var returnsPrevious = put.prevKv() && previous != null && reader.tryReserve(previous);
        return new KvResult.Put(returnsPrevious ? previous : null, revision());
    }

    /** For a put outside a transaction, etcd checks and reads the key in one lookup. */
    private void count(Operation.Put put) {
        counter.put();
        if (keepsValueOrLease(put) ? inTxn : put.prevKv()) {
            counter.range();
        }
    }

    private boolean needsPrevious(Operation.Put put) {
        return keepsValueOrLease(put) || (put.prevKv() && reader.isResponding());
    }

    private KeyValue written(Operation.Put put, @Nullable KeyValue previous, KeyHistory.Generation generation) {
        var value = put.ignoreValue() && previous != null ? previous.value() : put.value();
        var lease = put.ignoreLease() && previous != null ? previous.lease() : put.lease();
        var main = before.revision() + 1;
        return new KeyValue(put.key(), value, generation.createRevision(), main, generation.version(), lease);
    }

    private KvResult delete(Operation.Delete delete) {
        counter.deletion();
        if (delete.prevKv()) {
            counter.range();
        }
        var previous = new ArrayList<KeyValue>();
        var deleted = 0;
        // One key at a time, since all of them might not fit in the heap. Replacing their histories
        // does not disturb the cursor.
        for (var cursor = index.in(delete.range()); cursor.next(); ) {
            if (cursor.history().isLive()) {
                delete(Bytes.wrap(cursor.key()), delete.prevKv() ? previous : null);
                deleted++;
            }
        }
        return new KvResult.Deleted(deleted, List.copyOf(previous), revision());
    }

    private void addPrevious(KeyValue deleted, List<KeyValue> previous) {
        if (reader.tryReserve(deleted)) {
            previous.add(deleted);
        }
    }

    /** Deletes existing keys, in the order given. */
    void deleteAll(List<Bytes> keys) {
        for (var key : keys) {
            counter.deletion();
            delete(key, null);
        }
    }

    private void delete(Bytes key, @Nullable List<KeyValue> previous) {
        var history = index.get(key);
        if (history == null || !history.isLive()) {
            throw new IllegalStateException("a key to be deleted is gone");
        }
        if (previous != null && reader.isResponding()) {
            addPrevious(requireNonNull(reader.current(key)), previous);
        }
        var packed = PackedRevision.revision(before.revision() + 1, changes, true);
        revisionTable.appendDeletion(packed, key);
        index.put(key.raw(), history.with(packed, KeyHistory.Generation.DELETED));
        leaseTracker.deleted(key);
        changes++;
    }
}
