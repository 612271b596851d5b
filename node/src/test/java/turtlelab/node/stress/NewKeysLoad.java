package turtlelab.node.stress;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.TimeSource;

/** A load that creates keys, a hundred at a time, until the node rejects them. */
public final class NewKeysLoad implements StressLoad {
    private static final int WRITERS = 16;
    private static final int AT_ONCE = 100;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[1000]);

    private final AtomicLong next = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final Refusals refusals = new Refusals();

    @Override
    public void run(InetSocketAddress node, Duration time) throws InterruptedException {
        long deadline = TimeSource.SYSTEM.deadline(time);
        var channel = NettyChannelBuilder.forAddress(node).usePlaintext().build();
        var writers = new Thread[WRITERS];
        for (int i = 0; i < WRITERS; i++) {
            writers[i] = Thread.ofVirtual().start(() -> write(channel, deadline));
        }
        for (var writer : writers) {
            writer.join();
        }
        channel.shutdownNow().awaitTermination(TestTimeouts.seconds(60), TimeUnit.SECONDS);
    }

    private void write(ManagedChannel channel, long deadline) {
        try {
            while (!TimeSource.SYSTEM.isPast(deadline)) {
                var kv = KVGrpc.newBlockingStub(channel).withDeadlineAfter(TestTimeouts.seconds(60), TimeUnit.SECONDS);
                var _ = kv.txn(hundred(next.getAndAdd(AT_ONCE)));
                acknowledged.addAndGet(AT_ONCE);
            }
        } catch (StatusRuntimeException e) {
            refusals.add(e);
        }
    }

    private static TxnRequest hundred(long first) {
        var txn = TxnRequest.newBuilder();
        for (long i = first; i < first + AT_ONCE; i++) {
            var key = ByteString.copyFromUtf8("new-%012d".formatted(i));
            var put = PutRequest.newBuilder().setKey(key).setValue(VALUE);
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        return txn.build();
    }

    @Override
    public List<String> missing(ManagedChannel node) {
        var all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("new-"))
                .setRangeEnd(ByteString.copyFromUtf8("new."))
                .setCountOnly(true);
        long there = KVGrpc.newBlockingStub(node).range(all.build()).getCount();
        return there >= acknowledged.get() && there > 0 ? List.of() : List.of(acknowledged.get() - there + " keys");
    }

    @Override
    public Refusals refusals() {
        return refusals;
    }
}
