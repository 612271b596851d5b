package turtlelab.node.grpc.aot;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import turtlelab.api.Compare;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;

/**
 * A load generator for the AOT training run: a bounded number of concurrent puts, transactions and
 * both kinds of reads. Responses are ignored.
 */
public final class TrainingLoad {
    private static final int CONCURRENCY = 64;
    private static final int KEYS = 101;
    private static final ByteString VALUE = ByteString.copyFromUtf8("turtle..".repeat(32));

    private final List<ManagedChannel> channels;
    private final int requests;
    private final AtomicInteger sent = new AtomicInteger();
    private final CountDownLatch finished = new CountDownLatch(CONCURRENCY);

    private TrainingLoad(List<ManagedChannel> channels, int requests) {
        this.channels = channels;
        this.requests = requests;
    }

    /**
     * Returns when all requests have completed, or on timeout.
     *
     * @param clients the nodes' client addresses
     */
    public static void run(List<InetSocketAddress> clients, int requests, Duration timeout)
            throws InterruptedException {
        var channels = clients.stream()
                .map(address -> NettyChannelBuilder.forAddress(address).usePlaintext())
                .map(NettyChannelBuilder::build)
                .toList();
        try {
            var load = new TrainingLoad(channels, requests);
            for (int i = 0; i < CONCURRENCY; i++) {
                load.next();
            }
            var _ = load.finished.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private void next() {
        int n = sent.getAndIncrement();
        if (n >= requests) {
            finished.countDown();
            return;
        }
        var key = ByteString.copyFromUtf8("practice/" + n % KEYS);
        switch (n % 5) {
            case 0 -> send(n, KVGrpc.getRangeMethod(), range(key, false));
            case 1 -> send(n, KVGrpc.getRangeMethod(), range(key, true));
            case 2 -> send(n, KVGrpc.getTxnMethod(), txn(key));
            default -> send(n, KVGrpc.getPutMethod(), put(key));
        }
    }

    private static PutRequest put(ByteString key) {
        return PutRequest.newBuilder().setKey(key).setValue(VALUE).build();
    }

    private static TxnRequest txn(ByteString key) {
        var exists = Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.GREATER)
                .setVersion(0);
        var write = RequestOp.newBuilder().setRequestPut(put(key));
        return TxnRequest.newBuilder()
                .addCompare(exists)
                .addSuccess(RequestOp.newBuilder().setRequestRange(range(key, false)))
                .addSuccess(write)
                .addFailure(write)
                .build();
    }

    private static RangeRequest range(ByteString key, boolean serializable) {
        return RangeRequest.newBuilder()
                .setKey(key)
                .setSerializable(serializable)
                .build();
    }

    private <Q extends MessageLite, A extends MessageLite> void send(int n, MethodDescriptor<Q, A> method, Q request) {
        var channel = channels.get(n % channels.size());
        var call = channel.newCall(method, CallOptions.DEFAULT);
        ClientCalls.asyncUnaryCall(call, request, new ThenNext<>());
    }

    /** An observer that sends the next request when this one succeeds or fails. */
    private final class ThenNext<A> implements StreamObserver<A> {
        @Override
        public void onNext(A response) {}

        @Override
        public void onError(Throwable failure) {
            next();
        }

        @Override
        public void onCompleted() {
            next();
        }
    }
}
