package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.MemoryReservation;
import turtlelab.node.grpc.RangeParts;
import turtlelab.node.grpc.RequestStats;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.grpc.Rpc;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.listener.http.ClientConnection;

/**
 * One unary call of the JSON gateway, which owns the memory of its response until it is closed. It is used by the
 * request's thread, and blocks.
 */
final class UnaryCall implements AutoCloseable {
    /** The JSON text is a third longer than the message, and its last buffer is partly empty. */
    private static final int COPIES = 3;

    private final MemoryReservation memory;
    private final Duration stallTimeout;
    private final Duration timeout;
    private final ClientConnection connection;
    private final BooleanSupplier isDisconnected;
    private CompletableFuture<?> pending = CompletableFuture.completedFuture(null);

    /**
     * Creates a call that has not begun.
     *
     * @param callBytes the memory of the call while it waits, unless that is counted already
     * @param timeout the time for a response that does not wait for memory
     */
    UnaryCall(
            ResponseMemoryPool responses,
            int callBytes,
            Duration timeout,
            ClientConnection connection,
            BooleanSupplier isDisconnected) {
        this.memory = responses.open(COPIES, callBytes);
        this.stallTimeout = responses.stallTimeout();
        this.timeout = timeout;
        this.connection = connection;
        this.isDisconnected = isDisconnected;
    }

    /**
     * Invokes the call and waits for its result.
     *
     * @param limit the client's timeout in nanoseconds
     */
    <Q extends Message, A extends Message> RpcResult<A> invoke(
            Rpc<Q, A> rpc, Q request, Map<String, String> headers, OptionalLong limit) throws InterruptedException {
        long nanos = limit.orElse(Long.MAX_VALUE);
        if (nanos < GrpcTimeout.MIN_NANOS) {
            return RpcResult.failed(EtcdError.DEADLINE_EXCEEDED);
        }
        var stats = RequestStats.begin(rpc, request);
        var response = rpc.invoke(request, GrpcHeaders.of(headers), memory);
        pending = response;
        var failure = await(response, nanos);
        if (failure.isPresent()) {
            stats.cancel();
            memory.abandon();
            return RpcResult.failed(failure.get());
        }
        stats.end(response.join());
        memory.whenAwaited(() -> connection.shortenIdleTimeout(stallTimeout));
        return response.join();
    }

    /** Returns the error if the wait ends without a result. */
    private Optional<EtcdError> await(CompletableFuture<?> response, long clientNanos) throws InterruptedException {
        long start = TimeSource.SYSTEM.nanos();
        long elapsed = 0;
        while (!ClientConnection.isDoneWithin(
                response, Math.min(clientNanos - elapsed, ClientConnection.POLL_INTERVAL.toNanos()))) {
            elapsed = TimeSource.SYSTEM.nanos() - start;
            if (elapsed >= clientNanos || (memory.hasWaited() && isDisconnected.getAsBoolean())) {
                return Optional.of(EtcdError.DEADLINE_EXCEEDED);
            }
            if (memory.hasWaited()) {
                connection.restoreIdleTimeout(); // The client is not idle while it waits for this node.
            } else if (elapsed >= timeout.toNanos()) {
                return Optional.of(EtcdError.TIMED_OUT);
            }
        }
        return Optional.empty();
    }

    /** The keys of a large range, which its response message omits. */
    Optional<RangeParts> parts() {
        return memory.parts();
    }

    @Override
    public void close() {
        memory.abandon();
        var _ = pending.thenRun(memory::close); // A call that was given up may still be building its response.
        connection.restoreIdleTimeout();
    }
}
