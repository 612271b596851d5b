package turtlelab.labctl.bench.workload;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import turtlelab.drivers.exec.LabException;

/**
 * A closed-loop gRPC load generator: each client has one call in flight. There is no thread per
 * client; the response callback starts the next call.
 */
public final class GrpcLoadLoop {

    private static final Executor ERROR_BACKOFF = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final UnaryLoad load;
    private final BenchConnections connections;
    private final Duration callTimeout;
    private final BenchHistogram benchHistogram = new BenchHistogram();
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();

    /**
     * Creates a loop for this load.
     *
     * @param callTimeout how long a client waits for a response
     */
    public GrpcLoadLoop(UnaryLoad load, BenchConnections connections, Duration callTimeout) {
        this.load = load;
        this.connections = connections;
        this.callTimeout = callTimeout;
    }

    /** The limits of a run: a duration and a number of calls. */
    public record Bound(Duration length, long calls) {

        /** A time limit only. */
        public static Bound of(Duration length) {
            return new Bound(length, Long.MAX_VALUE);
        }
    }

    /**
     * Runs the load up to its limit.
     *
     * @param acknowledged receives the {@link System#nanoTime} of every acknowledgement
     */
    public LoadResult run(Bound bound, LongConsumer acknowledged) throws InterruptedException {
        var done = new CountDownLatch(load.clients());
        long start = System.nanoTime();
        for (int i = 0; i < load.clients(); i++) {
            new Client<>(connections.of(i), bound, start, done, acknowledged).next();
        }
        var timeout = bound.length().plus(GRACE);
        if (!done.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw LabException.unavailable(
                    "%s: clients got no response for %d s".formatted(load.name(), GRACE.toSeconds()));
        }
        return LoadResult.of(benchHistogram, System.nanoTime() - start, errors.get());
    }

    /** One simulated client. */
    private final class Client<T> implements StreamObserver<T> {

        private final ManagedChannel channel;
        private final Bound bound;
        private final long start;
        private final CountDownLatch done;
        private final LongConsumer acknowledged;
        private long sent;

        Client(ManagedChannel channel, Bound bound, long start, CountDownLatch done, LongConsumer acknowledged) {
            this.channel = channel;
            this.bound = bound;
            this.start = start;
            this.done = done;
            this.acknowledged = acknowledged;
        }

        void next() {
            long n = started.getAndIncrement();
            sent = System.nanoTime();
            if (sent - start >= bound.length().toNanos() || n >= bound.calls()) {
                done.countDown();
            } else {
                send(load.call(n));
            }
        }

        @SuppressWarnings("unchecked") // the response is never read, so its type is irrelevant
        private <Q extends MessageLite> void send(UnaryLoad.Call<Q> call) {
            var options = CallOptions.DEFAULT.withDeadlineAfter(callTimeout.toMillis(), TimeUnit.MILLISECONDS);
            var method = (MethodDescriptor<Q, T>) call.method();
            ClientCalls.asyncUnaryCall(channel.newCall(method, options), call.body(), this);
        }

        @Override
        public void onNext(T response) {
            long now = System.nanoTime();
            benchHistogram.add(now - sent);
            acknowledged.accept(now);
        }

        @Override
        public void onError(Throwable failure) {
            errors.incrementAndGet();
            ERROR_BACKOFF.execute(this::next);
        }

        @Override
        public void onCompleted() {
            next();
        }
    }
}
