package turtlelab.node.state.mvcc;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.node.state.Rejection;

/**
 * The branches that a request takes. As in etcd, all compares, including nested ones, see the state
 * before the request, so the whole path is known before any write.
 */
record TxnPlan(List<Step> steps) {
    /** One operation, or a transaction with the branch it takes. */
    sealed interface Step {}

    record Single(Operation operation) implements Step {}

    record Branch(boolean succeeded, TxnPlan inner) implements Step {}

    static TxnPlan of(List<Operation> operations, KvReader reader, KvReader.Window window) {
        var steps = new ArrayList<Step>(operations.size());
        for (var operation : operations) {
            steps.add(operation instanceof Operation.Txn txn ? branch(txn, reader, window) : new Single(operation));
        }
        return new TxnPlan(steps);
    }

    private static Step branch(Operation.Txn txn, KvReader reader, KvReader.Window window) {
        var succeeded = reader.holds(txn.compares(), window);
        return new Branch(succeeded, of(succeeded ? txn.success() : txn.failure(), reader, window));
    }

    /** Rejects the whole request if a range on the path is at a future or compacted revision. */
    Optional<Rejection> checkRanges(KvReader.Window window) {
        for (var step : steps) {
            var rejection = switch (step) {
                case Single(Operation.Range(var _, var options)) ->
                    options.revision() == RangeOptions.BEFORE_HISTORY
                            ? Optional.of(Rejection.COMPACTED)
                            : window.rejection(options.revision());
                case Single _ -> Optional.<Rejection>empty();
                case Branch(var _, var inner) -> inner.checkRanges(window);
            };
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return Optional.empty();
    }

    /** Executes a read-only path. */
    List<KvResult> read(KvReader reader, KvReader.Window window) {
        var results = new ArrayList<KvResult>(steps.size());
        for (var step : steps) {
            results.add(
                    switch (step) {
                        case Single(Operation.Range range) -> {
                            reader.counter().range();
                            yield reader.range(range, window);
                        }
                        case Single _ -> throw new IllegalArgumentException("not a read-only transaction");
                        case Branch(var succeeded, var inner) ->
                            new KvResult.TxnDone(succeeded, inner.read(reader, window), 0);
                    });
        }
        return results;
    }
}
