package turtlelab.node.grpc;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.Compare;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.OperationValidator;
import turtlelab.node.state.mvcc.RangeOptions;

/**
 * A mapper from etcd's request messages to operations. Transactions must have passed {@link
 * TxnRequestChecks}.
 */
final class RequestMapper {

    private RequestMapper() {}

    static Operation.Put put(PutRequest put) {
        return new Operation.Put(
                bytes(put.getKey()),
                bytes(put.getValue()),
                put.getLease(),
                put.getPrevKv(),
                put.getIgnoreValue(),
                put.getIgnoreLease());
    }

    static Operation.Delete delete(DeleteRangeRequest delete) {
        return new Operation.Delete(range(delete.getKey(), delete.getRangeEnd()), delete.getPrevKv());
    }

    static Operation.Range range(RangeRequest range) {
        return range(range, Math.min(range.getRevision(), RangeOptions.BEFORE_HISTORY - 1));
    }

    /**
     * A transaction with all that is nested in it.
     *
     * @param compacted the store's compacted revision, -1 for none. Inside a transaction etcd
     *     refuses a negative revision below it; outside it reads as of now.
     */
    static Operation.Txn txn(TxnRequest txn, long compacted) {
        return new Operation.Txn(
                txn.getCompareList().stream().map(RequestMapper::compare).toList(),
                txn.getSuccessList().stream()
                        .map(op -> operation(op, compacted))
                        .toList(),
                txn.getFailureList().stream()
                        .map(op -> operation(op, compacted))
                        .toList());
    }

    /** The bytes without a copy where the message holds them in an array of their own. */
    static Bytes bytes(ByteString string) {
        if (string.isEmpty()) {
            return Bytes.EMPTY;
        }
        var sink = new Sink(string.size());
        try {
            UnsafeByteOperations.unsafeWriteTo(string, sink);
        } catch (IOException e) {
            throw new UncheckedIOException("unexpected I/O error in an in-memory copy", e);
        }
        return Bytes.wrap(sink.array);
    }

    static KeyRange range(ByteString key, ByteString end) {
        return new KeyRange(bytes(key), bytes(end));
    }

    private static Operation operation(RequestOp op, long compacted) {
        return switch (op.getRequestCase()) {
            case REQUEST_PUT -> put(op.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(op.getRequestDeleteRange());
            case REQUEST_RANGE -> nested(op.getRequestRange(), compacted);
            case REQUEST_TXN -> txn(op.getRequestTxn(), compacted);
            case REQUEST_NOT_SET -> OperationValidator.UNSET;
        };
    }

    private static Operation.Range nested(RangeRequest range, long compacted) {
        return range.getRevision() < Math.min(0, compacted) ? range(range, RangeOptions.BEFORE_HISTORY) : range(range);
    }

    private static Operation.Range range(RangeRequest range, long revision) {
        var keys = range(range.getKey(), range.getRangeEnd());
        return new Operation.Range(keys, options(range, revision));
    }

    private static RangeOptions options(RangeRequest range, long revision) {
        return new RangeOptions(
                revision,
                range.getLimit(),
                order(range.getSortOrder()),
                target(range.getSortTarget()),
                range.getKeysOnly(),
                range.getCountOnly(),
                range.getMinModRevision(),
                range.getMaxModRevision(),
                range.getMinCreateRevision(),
                range.getMaxCreateRevision());
    }

    private static RangeOptions.SortOrder order(RangeRequest.SortOrder order) {
        return switch (order) {
            case ASCEND -> RangeOptions.SortOrder.ASCENDING;
            case DESCEND -> RangeOptions.SortOrder.DESCENDING;
            case NONE, UNRECOGNIZED -> RangeOptions.SortOrder.NONE;
        };
    }

    private static RangeOptions.SortTarget target(RangeRequest.SortTarget target) {
        return switch (target) {
            case VERSION -> RangeOptions.SortTarget.VERSION;
            case CREATE -> RangeOptions.SortTarget.CREATE;
            case MOD -> RangeOptions.SortTarget.MOD;
            case VALUE -> RangeOptions.SortTarget.VALUE;
            case KEY, UNRECOGNIZED -> RangeOptions.SortTarget.KEY;
        };
    }

    private static Compare compare(turtlelab.api.Compare compare) {
        return new Compare(
                range(compare.getKey(), compare.getRangeEnd()), relation(compare.getResult()), operand(compare));
    }

    private static Compare.Relation relation(turtlelab.api.Compare.CompareResult result) {
        return switch (result) {
            case EQUAL -> Compare.Relation.EQUAL;
            case GREATER -> Compare.Relation.GREATER;
            case LESS -> Compare.Relation.LESS;
            case NOT_EQUAL -> Compare.Relation.NOT_EQUAL;
            case UNRECOGNIZED -> throw new IllegalArgumentException("an unknown relation");
        };
    }

    private static Compare.Operand operand(turtlelab.api.Compare compare) {
        return switch (compare.getTarget()) {
            case VERSION -> new Compare.Operand.Version(compare.getVersion());
            case CREATE -> new Compare.Operand.CreateRevision(compare.getCreateRevision());
            case MOD -> new Compare.Operand.ModRevision(compare.getModRevision());
            case VALUE -> new Compare.Operand.Value(bytes(compare.getValue()));
            case LEASE -> new Compare.Operand.Lease(compare.getLease());
            case UNRECOGNIZED -> throw new IllegalArgumentException("an unknown target");
        };
    }

    /** Takes the array of a {@link ByteString} itself where it is exactly the string. */
    private static final class Sink extends ByteOutput {
        private byte[] array = {};
        private int filled;
        private final int size;

        Sink(int size) {
            this.size = size;
        }

        @Override
        public void writeLazy(byte[] value, int offset, int length) {
            if (offset == 0 && length == size && value.length == size) {
                array = value;
                filled = size;
            } else {
                write(value, offset, length);
            }
        }

        @Override
        public void write(byte[] value, int offset, int length) {
            allocate();
            System.arraycopy(value, offset, array, filled, length);
            filled += length;
        }

        @Override
        public void write(byte value) {
            allocate();
            array[filled++] = value;
        }

        @Override
        public void write(ByteBuffer value) {
            allocate();
            int length = value.remaining();
            value.get(array, filled, length);
            filled += length;
        }

        @Override
        public void writeLazy(ByteBuffer value) {
            write(value);
        }

        private void allocate() {
            if (array.length == 0) {
                array = new byte[size];
            }
        }
    }
}
