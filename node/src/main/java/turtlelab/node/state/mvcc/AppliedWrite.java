package turtlelab.node.state.mvcc;

import java.util.ArrayList;
import java.util.List;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A write that was applied while there was no memory for the values that it returns. They are still in the history, so
 * this keeps only the path that the write took and the revision that it began at. Immutable.
 */
public final class AppliedWrite {
    private static final RangeOptions COUNT_ONLY =
            new RangeOptions(0, 0, RangeOptions.SortOrder.NONE, RangeOptions.SortTarget.KEY, false, true, 0, 0, 0, 0);

    private final TxnPlan plan;
    private final long revisionBefore;

    AppliedWrite(TxnPlan plan, long revisionBefore) {
        this.plan = plan;
        this.revisionBefore = revisionBefore;
    }

    /** Returns the response that {@link KvWriter} would have given, unless it is compacted or does not fit. */
    KvResponse readResponse(KvReader reader, KvReader.Window published) {
        var before = new KvReader.Window(revisionBefore, published.compacted());
        if (revisionBefore < before.compacted() || plan.checkRanges(before).isPresent()) {
            return new KvResponse.Refused(Rejection.COMPACTED);
        }
        try {
            var replay = new Replay(reader, before);
            var result = replay.read(plan).getFirst();
            return new KvResponse.Success(
                    result instanceof KvResult.TxnDone(var succeeded, var results, var _)
                            ? new KvResult.TxnDone(succeeded, results, replay.revision())
                            : result);
        } catch (KvReader.TooLargeException _) {
            return new KvResponse.Refused(Rejection.ANSWER_TOO_LARGE);
        }
    }

    /** A pass over the steps of a write. It counts their changes, so that each step sees those before it. */
    private static final class Replay {
        private final KvReader reader;
        private final KvReader.Window before;
        private int changes;

        Replay(KvReader reader, KvReader.Window before) {
            this.reader = reader;
            this.before = before;
        }

        long revision() {
            return changes == 0 ? before.revision() : before.revision() + 1;
        }

        List<KvResult> read(TxnPlan plan) {
            var results = new ArrayList<KvResult>(plan.steps().size());
            for (var step : plan.steps()) {
                results.add(
                        switch (step) {
                            case TxnPlan.Single(Operation.Range range) -> readRange(range);
                            case TxnPlan.Single(Operation.Put put) -> readPut(put);
                            case TxnPlan.Single(Operation.Delete delete) -> readDelete(delete);
                            case TxnPlan.Single _ -> throw new IllegalStateException("a transaction is not a branch");
                            case TxnPlan.Branch(var succeeded, var inner) ->
                                new KvResult.TxnDone(succeeded, read(inner), 0);
                        });
            }
            return results;
        }

        private KvResult.Ranged readRange(Operation.Range range) {
            long newest = PackedRevision.revision(before.revision() + 1, changes, false) - 1;
            return reader.range(range, new KvReader.Window(revision(), before.compacted()), newest);
        }

        private KvResult readPut(Operation.Put put) {
            var previous =
                    readReplaced(KeyRange.single(put.key()), put.prevKv()).keyValues();
            changes++;
            return new KvResult.Put(previous.isEmpty() ? null : previous.getFirst(), revision());
        }

        private KvResult readDelete(Operation.Delete delete) {
            var deleted = readReplaced(delete.range(), delete.prevKv());
            changes += Math.toIntExact(deleted.count());
            return new KvResult.Deleted(deleted.count(), deleted.keyValues(), revision());
        }

        private KvResult.Ranged readReplaced(KeyRange keys, boolean withValues) {
            return readRange(new Operation.Range(keys, withValues ? RangeOptions.ALL : COUNT_ONLY));
        }
    }
}
