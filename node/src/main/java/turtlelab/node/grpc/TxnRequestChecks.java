package turtlelab.node.grpc;

import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Compare.CompareResult;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.List;
import java.util.stream.Stream;

/** Checks that need a transaction's protobuf form: unknown enum values, and serializable reads. */
final class TxnRequestChecks {
    /** The compare target that the library's enum does not know yet. */
    private static final int LEASE_TARGET = 4;

    private TxnRequestChecks() {}

    /** Whether all compares, nested ones too, have a relation and a target that exist. */
    static boolean hasKnownCompares(TxnRequest txn) {
        return txn.getCompareList().stream().allMatch(TxnRequestChecks::isKnown)
                && Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .filter(RequestOp::hasRequestTxn)
                        .allMatch(op -> hasKnownCompares(op.getRequestTxn()));
    }

    /** Whether every read in it may be answered from local state. */
    static boolean isSerializable(TxnRequest txn) {
        return isSerializable(txn.getSuccessList()) && isSerializable(txn.getFailureList());
    }

    private static boolean isKnown(Compare compare) {
        return compare.getResult() != CompareResult.UNRECOGNIZED
                && compare.getTargetValue() >= 0
                && compare.getTargetValue() <= LEASE_TARGET;
    }

    private static boolean isSerializable(List<RequestOp> ops) {
        return ops.stream()
                .allMatch(
                        op ->
                                op.hasRequestTxn()
                                        ? isSerializable(op.getRequestTxn())
                                        : op.getRequestRange().getSerializable());
    }
}
