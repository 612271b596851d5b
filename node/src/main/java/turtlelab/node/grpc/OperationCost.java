package turtlelab.node.grpc;

import java.util.List;
import turtlelab.node.state.mvcc.Operation;

/** A classifier of operations by response size and by whether they write. */
final class OperationCost {
    private OperationCost() {}

    /** Whether the response has at most one key-value per operation, and so takes microseconds. */
    static boolean isLight(Operation operation) {
        return switch (operation) {
            case Operation.Put _ -> true;
            case Operation.Delete(var range, var prevKv) -> !prevKv || range.isSingle();
            case Operation.Range(var range, var _) -> range.isSingle();
            case Operation.Txn txn ->
                txn.compares().stream().allMatch(compare -> compare.range().isSingle())
                        && allLight(txn.success())
                        && allLight(txn.failure());
        };
    }

    static boolean isReadOnly(Operation operation) {
        return switch (operation) {
            case Operation.Put _, Operation.Delete _ -> false;
            case Operation.Range _ -> true;
            case Operation.Txn txn -> allReadOnly(txn.success()) && allReadOnly(txn.failure());
        };
    }

    /** Whether the response may hold keys and values. */
    static boolean returnsData(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> put.prevKv();
            case Operation.Delete delete -> delete.prevKv();
            case Operation.Range _ -> true;
            case Operation.Txn txn ->
                txn.success().stream().anyMatch(OperationCost::returnsData)
                        || txn.failure().stream().anyMatch(OperationCost::returnsData);
        };
    }

    private static boolean allLight(List<Operation> operations) {
        return operations.stream().allMatch(OperationCost::isLight);
    }

    private static boolean allReadOnly(List<Operation> operations) {
        return operations.stream().allMatch(OperationCost::isReadOnly);
    }
}
