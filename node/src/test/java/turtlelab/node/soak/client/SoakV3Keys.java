package turtlelab.node.soak.client;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import turtlelab.api.Compare;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakKeyState;

/** The v3 key space over gRPC; a swap is a transaction that compares the key's version. */
final class SoakV3Keys implements SoakKeys {
    private final SoakCluster soakCluster;
    private final RandomGenerator random;

    SoakV3Keys(SoakCluster soakCluster, RandomGenerator random) {
        this.soakCluster = soakCluster;
        this.random = random;
    }

    @Override
    public WriteResult put(String key, String value) {
        try {
            var answer = soakCluster.any(random).kv().put(request(key, value));
            return new WriteResult.Done(answer.getHeader().getRevision());
        } catch (StatusRuntimeException e) {
            return WriteResult.of(e);
        }
    }

    @Override
    public WriteResult delete(String key) {
        var request = DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
        try {
            var answer = soakCluster.any(random).kv().deleteRange(request);
            return new WriteResult.Done(answer.getHeader().getRevision());
        } catch (StatusRuntimeException e) {
            return WriteResult.of(e);
        }
    }

    @Override
    public WriteResult swap(String key, Optional<SoakKeyState> seen, String value) {
        var unchanged = Compare.newBuilder()
                .setKey(bytes(key))
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.EQUAL)
                .setVersion(seen.map(SoakKeyState::version).orElse(0L));
        var put = RequestOp.newBuilder().setRequestPut(request(key, value));
        var request =
                TxnRequest.newBuilder().addCompare(unchanged).addSuccess(put).build();
        try {
            var answer = soakCluster.any(random).kv().txn(request);
            return answer.getSucceeded()
                    ? new WriteResult.Done(answer.getHeader().getRevision())
                    : new WriteResult.Refused("it has changed");
        } catch (StatusRuntimeException e) {
            return WriteResult.of(e);
        }
    }

    @Override
    public ReadResult get(String key) {
        var request = RangeRequest.newBuilder().setKey(bytes(key)).build();
        try {
            var pairs = soakCluster.any(random).kv().range(request).getKvsList();
            return new ReadResult.Found(pairs.stream().findFirst().map(SoakKeyState::of));
        } catch (StatusRuntimeException e) {
            return new ReadResult.Failed(e.getMessage());
        }
    }

    private static PutRequest request(String key, String value) {
        return PutRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
