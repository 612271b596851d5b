package turtlelab.node.grpc;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.api.Compare;
import turtlelab.api.Compare.CompareResult;
import turtlelab.api.Compare.CompareTarget;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;

/** Checks that need a transaction's protobuf form: unknown enum values, and serializable reads. */
final class TxnRequestChecks {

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
        return compare.getResult() != CompareResult.UNRECOGNIZED && compare.getTarget() != CompareTarget.UNRECOGNIZED;
    }

    private static boolean isSerializable(List<RequestOp> ops) {
        return ops.stream()
                .allMatch(op -> op.hasRequestTxn()
                        ? isSerializable(op.getRequestTxn())
                        : op.getRequestRange().getSerializable());
    }
}
