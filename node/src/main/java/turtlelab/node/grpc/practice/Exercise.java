package turtlelab.node.grpc.practice;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.MethodDescriptor;

/** One request of a practice. The mix is what clients ask most. */
record Exercise<Q extends MessageLite, A>(MethodDescriptor<Q, A> method, Q request) {
    private static final int KEYS = 500;
    private static final ByteString VALUE = ByteString.copyFromUtf8("turtle..".repeat(32));

    /** The n-th one. */
    static Exercise<?, ?> number(int n) {
        var key = key(n % KEYS);
        return switch (n % 16) {
            case 0, 1, 2 -> new Exercise<>(KVGrpc.getRangeMethod(), range(key, false));
            case 3 -> new Exercise<>(KVGrpc.getRangeMethod(), range(key, true));
            case 4, 5, 6 -> new Exercise<>(KVGrpc.getTxnMethod(), txn(key));
            case 7 -> new Exercise<>(KVGrpc.getDeleteRangeMethod(), delete(key));
            default -> new Exercise<>(KVGrpc.getPutMethod(), put(key));
        };
    }

    /** A watch of the n-th key that the exercises change. */
    static WatchRequest watch(int n) {
        var create = WatchCreateRequest.newBuilder().setKey(key(n % KEYS));
        return WatchRequest.newBuilder().setCreateRequest(create).build();
    }

    private static ByteString key(int n) {
        return ByteString.copyFromUtf8("practice/" + n);
    }

    private static PutRequest put(ByteString key) {
        return PutRequest.newBuilder().setKey(key).setValue(VALUE).build();
    }

    private static RangeRequest range(ByteString key, boolean serializable) {
        return RangeRequest.newBuilder().setKey(key).setSerializable(serializable).build();
    }

    private static DeleteRangeRequest delete(ByteString key) {
        return DeleteRangeRequest.newBuilder().setKey(key).build();
    }

    private static TxnRequest txn(ByteString key) {
        var txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.LESS)
                .setVersion(Long.MAX_VALUE);
        txn.addSuccessBuilder().setRequestPut(put(key));
        txn.addSuccessBuilder().setRequestRange(range(key, false));
        return txn.build();
    }
}
