package turtlelab.node.grpc.server;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.grpc.CallObserver;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.MemoryReservation;
import turtlelab.node.grpc.RequestStats;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.grpc.Rpc;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.admission.Http2Call;
import turtlelab.node.grpc.stream.RequireLeaderFilter;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.listener.admission.RequestBudget;
import turtlelab.node.replica.Replica;

/**
 * A gRPC handler for one {@link Rpc}, with no thread of its own: the request is handled on the
 * connection's event loop, and the thread that completes the future sends the response.
 */
final class UnaryHandler<Q extends Message, A extends Message> implements ServerCallHandler<IncomingMessage<Q>, A> {
    /** The heap of a call whose response waits for memory. */
    private static final int CALL_BYTES = 4 * 1024;

    private final Rpc<Q, A> rpc;
    private final Replica replica;
    private final SendBudget budget;
    private final ResponseMemoryPool responses;
    private final GrpcTraffic traffic;

    UnaryHandler(Rpc<Q, A> rpc, Replica replica, V3Api api, GrpcTraffic traffic) {
        this.budget = api.sendBudget();
        this.responses = api.responses();
        this.traffic = traffic;
        this.rpc = rpc;
        this.replica = replica;
    }

    @Override
    public ServerCall.Listener<IncomingMessage<Q>> startCall(ServerCall<IncomingMessage<Q>, A> call, Metadata headers) {
        if ("true".equals(headers.get(RequireLeaderFilter.HEADER))
                && !replica.status().hasLeader()) {
            call.close(EtcdError.NO_LEADER.status(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        call.request(2); // One, and one more to notice a client that sends too many.
        return new CallListener(call, headers);
    }

    private void respond(ServerCall<IncomingMessage<Q>, A> call, RpcResult<A> rpcResult) {
        if (call.isCancelled()) {
            return;
        }
        switch (rpcResult) {
            case RpcResult.Ok<A>(var message) -> {
                call.sendHeaders(new Metadata());
                call.sendMessage(message);
                call.close(Status.OK, new Metadata());
            }
            case RpcResult.Failed<A>(var error) -> call.close(error.status(), new Metadata());
        }
    }

    private final class CallListener extends ServerCall.Listener<IncomingMessage<Q>> {
        private final ServerCall<IncomingMessage<Q>, A> call;
        private final Metadata headers;
        private @Nullable Q request;
        private boolean closed;
        private RequestStats stats = RequestStats.NONE;
        private Consumer<RpcResult<? extends Message>> observer = CallObserver.IGNORE_RESULT;
        private final Http2Call stream = Http2Call.starting();
        private final MemoryReservation memory = responses.open(1, CALL_BYTES);
        private final ReservationHolder reservation = new ReservationHolder();

        CallListener(ServerCall<IncomingMessage<Q>, A> call, Metadata headers) {
            this.headers = headers;
            this.call = call;
        }

        @Override
        public void onMessage(IncomingMessage<Q> incoming) {
            if (request != null) {
                reject("Too many requests");
            }
            switch (incoming) {
                case IncomingMessage.Parsed<Q>(var message) -> request = message;
                case IncomingMessage.Unreadable<Q>(var why) -> reject(why.status());
            }
        }

        @Override
        public void onHalfClose() {
            var received = request;
            request = null; // Do not retain the message while the call is pending.
            if (received == null) {
                reject("Half-closed without a request");
            } else if (!closed) {
                stats = RequestStats.begin(rpc, received);
                observer = rpc.counter().observer().begin(received);
                var _ = rpc.invoke(received, headers, memory).thenAccept(this::send);
            }
        }

        private void send(RpcResult<A> rpcResult) {
            stats.end(rpcResult);
            observer.accept(rpcResult);
            if (rpcResult instanceof RpcResult.Ok<A>(var message)) {
                var parts = memory.parts();
                if (parts.isPresent() || !RequestBudget.isSmall(message.getSerializedSize())) {
                    stream.releaseRequest(); // The call stays open for as long as its client does not read.
                }
                memory.whenAwaited(() -> new StallDetector(stream, memory, responses.stallTimeout()).schedule());
                if (parts.isPresent()) {
                    new LargeRangeSender(stream, budget, traffic).start(message, parts.get(), memory);
                    return;
                }
                reservation.hold(memory);
            } else {
                memory.close();
            }
            respond(call, rpcResult);
        }

        /** The response has been fully sent. */
        @Override
        public void onComplete() {
            reservation.release();
        }

        @Override
        public void onCancel() {
            stats.cancel();
            observer.accept(RpcResult.<A>failed(EtcdError.DEADLINE_EXCEEDED));
            memory.abandon();
            reservation.release();
        }

        private void reject(String reason) {
            reject(Status.INTERNAL.withDescription(reason));
        }

        private void reject(Status reason) {
            if (!closed) {
                closed = true;
                call.close(reason, new Metadata());
            }
        }
    }
}
