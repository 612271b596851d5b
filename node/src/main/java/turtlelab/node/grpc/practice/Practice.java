package turtlelab.node.grpc.practice;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Asks nodes a bounded number of things, many at a time, and watches what they change. Answers are
 * not looked at; what counts is that the nodes had to give them.
 */
public final class Practice {
    private static final int AT_ONCE = 64;
    private static final int WATCHES = 100;

    private final List<ManagedChannel> channels;
    private final int requests;
    private final AtomicInteger asked = new AtomicInteger();
    private final CountDownLatch rows = new CountDownLatch(AT_ONCE);

    private Practice(List<ManagedChannel> channels, int requests) {
        this.channels = channels;
        this.requests = requests;
    }

    /**
     * Returns when so many requests were answered, or the time is over.
     *
     * @param clients where nodes listen for clients
     */
    public static void run(List<InetSocketAddress> clients, int requests, Duration atMost)
            throws InterruptedException {
        var channels =
                clients.stream()
                        .map(address -> NettyChannelBuilder.forAddress(address).usePlaintext())
                        .map(builder -> builder.directExecutor().build())
                        .toList();
        try {
            channels.forEach(Practice::watch);
            var practice = new Practice(channels, requests);
            for (int i = 0; i < AT_ONCE; i++) {
                practice.next();
            }
            var _ = practice.rows.await(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private void next() {
        int n = asked.getAndIncrement();
        if (n >= requests) {
            rows.countDown();
            return;
        }
        ask(channels.get(n % channels.size()), Exercise.number(n));
    }

    private <Q extends MessageLite, A> void ask(ManagedChannel channel, Exercise<Q, A> exercise) {
        var call = channel.newCall(exercise.method(), CallOptions.DEFAULT);
        ClientCalls.asyncUnaryCall(call, exercise.request(), new Listener<>(this::next));
    }

    private static void watch(ManagedChannel channel) {
        var call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        var requests = ClientCalls.asyncBidiStreamingCall(call, new Listener<>(() -> {}));
        for (int n = 0; n < WATCHES; n++) {
            requests.onNext(Exercise.watch(n));
        }
    }

    /** Waits for the end of a call, good or bad. */
    private record Listener<A>(Runnable atEnd) implements StreamObserver<A> {
        @Override
        public void onNext(A answer) {}

        @Override
        public void onError(Throwable failure) {
            atEnd.run();
        }

        @Override
        public void onCompleted() {
            atEnd.run();
        }
    }
}
