package turtlelab.node.grpc.stream;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.auth.AuthenticatedCall;
import turtlelab.node.replica.maintenance.CorruptionGate;
import turtlelab.node.state.auth.AuthInfo;

/**
 * A filter that fails calls with etcd's "corrupt cluster" error while this member's data is known
 * to be corrupt. After a start, calls wait for the initial check.
 */
public final class CorruptionFilter {

    private final CorruptionGate gate;
    private final Set<ResponseSink<?>> streams = ConcurrentHashMap.newKeySet();

    public CorruptionFilter(CorruptionGate gate) {
        this.gate = gate;
    }

    /** Applies this filter to a unary call. */
    public <Q, A> AuthenticatedCall<Q, A> wrapUnary(AuthenticatedCall<Q, A> call) {
        return (request, auth) -> gate.isPending()
                ? gate.settled().thenCompose(_ -> callUnlessCorrupt(call, request, auth))
                : callUnlessCorrupt(call, request, auth);
    }

    private <Q, A> CompletableFuture<RpcResult<A>> callUnlessCorrupt(
            AuthenticatedCall<Q, A> call, Q request, AuthInfo auth) {
        return gate.isCorrupt()
                ? CompletableFuture.completedFuture(RpcResult.failed(EtcdError.CORRUPT))
                : call.handle(request, auth);
    }

    /** Applies this filter to a stream. */
    public <Q, A> StreamServer<Q, A> wrap(StreamServer<Q, A> server) {
        return (sink, headers) -> {
            var listener = new DeferredStreamListener<Q>(() -> streams.remove(sink));
            streams.add(sink);
            Runnable opening = () -> {
                if (gate.isCorrupt()) {
                    sink.fail(EtcdError.CORRUPT);
                } else {
                    listener.begin(server.open(sink, headers));
                }
            };
            if (gate.isPending()) {
                var _ = gate.settled().thenRun(opening).exceptionally(bug -> DeferredStreamListener.fail(sink, bug));
            } else {
                opening.run();
            }
            return listener;
        };
    }

    /** Fails streams opened before corruption was detected. Called periodically by one thread. */
    public void tick() {
        if (gate.isCorrupt()) {
            streams.forEach(sink -> sink.fail(EtcdError.CORRUPT));
        }
    }
}
