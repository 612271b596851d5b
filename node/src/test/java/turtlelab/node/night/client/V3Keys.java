package turtlelab.node.night.client;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import turtlelab.node.night.cluster.Held;
import turtlelab.node.night.cluster.Turtles;

/**
 * The v3 key space over gRPC; a swap is a transaction that compares the key's version.
 */
final class V3Keys implements Keys {
    private final Turtles turtles;
    private final RandomGenerator chance;

    V3Keys(Turtles turtles, RandomGenerator chance) {
        this.turtles = turtles;
        this.chance = chance;
    }

    @Override
    public Answer put(String key, String value) {
        try {
            var answer = turtles.any(chance).kv().put(request(key, value));
            return new Answer.Done(answer.getHeader().getRevision());
        } catch (StatusRuntimeException e) {
            return Answer.of(e);
        }
    }

    @Override
    public Answer delete(String key) {
        var request = DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
        try {
            var answer = turtles.any(chance).kv().deleteRange(request);
            return new Answer.Done(answer.getHeader().getRevision());
        } catch (StatusRuntimeException e) {
            return Answer.of(e);
        }
    }

    @Override
    public Answer swap(String key, Optional<Held> seen, String value) {
        var unchanged =
                Compare.newBuilder()
                        .setKey(bytes(key))
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setVersion(seen.map(Held::version).orElse(0L));
        var put = RequestOp.newBuilder().setRequestPut(request(key, value));
        var request = TxnRequest.newBuilder().addCompare(unchanged).addSuccess(put).build();
        try {
            var answer = turtles.any(chance).kv().txn(request);
            return answer.getSucceeded()
                    ? new Answer.Done(answer.getHeader().getRevision())
                    : new Answer.Refused("it has changed");
        } catch (StatusRuntimeException e) {
            return Answer.of(e);
        }
    }

    @Override
    public Seen get(String key) {
        var request = RangeRequest.newBuilder().setKey(bytes(key)).build();
        try {
            var pairs = turtles.any(chance).kv().range(request).getKvsList();
            return new Seen.Found(pairs.stream().findFirst().map(Held::of));
        } catch (StatusRuntimeException e) {
            return new Seen.Nothing(e.getMessage());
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
