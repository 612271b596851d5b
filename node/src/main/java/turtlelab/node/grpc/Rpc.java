package turtlelab.node.grpc;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A unary call of the v3 API, defined once for gRPC, the gateway and metrics.
 *
 * @param method etcd's own descriptor: names, message types
 * @param path the JSON gateway's path below {@code /v3}, such as {@code /kv/put}
 * @param call never blocks; its future completes within the request deadline, unless its response waits for memory
 */
public record Rpc<Q extends Message, A extends Message>(
        MethodDescriptor<Q, A> method, String path, Handler<Q, A> call, CallCounter counter) {
    private static final Logger LOG = LoggerFactory.getLogger(Rpc.class);

    /** The implementation of a call, which builds its response within the reservation. */
    public interface Handler<Q, A> {
        CompletableFuture<RpcResult<A>> handle(Q request, Metadata headers, MemoryReservation memory);
    }

    /** The full service name, such as {@code etcdserverpb.KV}. */
    public String service() {
        return String.valueOf(method.getServiceName());
    }

    /** The bare method name, such as {@code Put}. */
    public String name() {
        return String.valueOf(method.getBareMethodName());
    }

    /**
     * Calls and counts. Never throws, and the future never fails: a bug becomes an internal error. The caller closes
     * the reservation after the future has completed.
     */
    public CompletableFuture<RpcResult<A>> invoke(Q request, Metadata headers, MemoryReservation memory) {
        counter.start();
        counter.receive();
        var timer = counter.startTimer();
        return begin(request, headers, memory).handle((result, failure) -> {
            timer.run();
            return end(result, failure);
        });
    }

    private CompletableFuture<RpcResult<A>> begin(Q request, Metadata headers, MemoryReservation memory) {
        try {
            return call.handle(request, headers, memory);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private RpcResult<A> end(@Nullable RpcResult<A> result, @Nullable Throwable failure) {
        var rpcResult = result == null ? RpcResult.<A>failed(error(failure)) : result;
        if (rpcResult instanceof RpcResult.Ok<A>) {
            counter.send();
        }
        counter.end(
                switch (rpcResult) {
                    case RpcResult.Ok<A> _ -> Status.Code.OK;
                    case RpcResult.Failed<A>(var error) ->
                        ResponseLimitLog.note(name(), error).code();
                });
        return rpcResult;
    }

    EtcdError error(@Nullable Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RejectedExecutionException) {
            return EtcdError.TOO_MANY_REQUESTS;
        }
        LOG.error("{} failed with an internal error", method.getFullMethodName(), cause);
        return EtcdError.INTERNAL;
    }
}
