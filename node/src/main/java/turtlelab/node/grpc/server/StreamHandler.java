package turtlelab.node.grpc.server;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamingRpc;

/**
 * A gRPC handler for one {@link StreamingRpc}, with no thread of its own: requests arrive on the
 * connection's event loop, and any thread may send responses.
 */
final class StreamHandler<Q extends Message, A> implements ServerCallHandler<IncomingMessage<Q>, A> {
    /** The heap of an open stream, with the smallest send window or a waiting thread. */
    private static final int STREAM_BYTES = 6 * 1024;

    private final StreamingRpc<Q, A> rpc;
    private final OpenStreams open;
    private final SendBudget budget;
    private final GrpcTraffic traffic;

    /**
     * Creates a handler.
     *
     * @param open the registry of open calls
     */
    StreamHandler(StreamingRpc<Q, A> rpc, OpenStreams open, SendBudget budget, GrpcTraffic traffic) {
        this.budget = budget;
        this.traffic = traffic;
        this.rpc = rpc;
        this.open = open;
    }

    @Override
    public ServerCall.Listener<IncomingMessage<Q>> startCall(ServerCall<IncomingMessage<Q>, A> call, Metadata headers) {
        if (!open.tryReserve(STREAM_BYTES)) {
            call.close(EtcdError.TOO_MANY_STREAMS.status(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        var sink = new GrpcSink<>(call, rpc.size(), budget, traffic);
        var stream = rpc.open(sink, headers);
        sink.setReadyListener(stream::ready);
        open.add(stream);
        call.request(1);
        return new CallListener<>(stream, sink, () -> {
            open.remove(stream);
            open.release(STREAM_BYTES);
        });
    }

    private static final class CallListener<Q extends Message> extends ServerCall.Listener<IncomingMessage<Q>> {
        private final StreamListener<Q> stream;
        private final GrpcSink<?> sink;
        private final Runnable unregister;

        CallListener(StreamListener<Q> stream, GrpcSink<?> sink, Runnable unregister) {
            this.sink = sink;
            this.stream = stream;
            this.unregister = unregister;
        }

        @Override
        public void onMessage(IncomingMessage<Q> incoming) {
            switch (incoming) {
                case IncomingMessage.Parsed<Q>(var request) -> {
                    sink.setRequestBytes(request.getSerializedSize());
                    stream.request(request);
                }
                case IncomingMessage.Unreadable<Q>(var why) -> stream.unreadable(why);
            }
        }

        @Override
        public void onHalfClose() {
            stream.halfClosed();
        }

        @Override
        public void onReady() {
            sink.releaseSentMessages();
        }

        @Override
        public void onComplete() {
            unregister.run();
            stream.closed();
        }

        @Override
        public void onCancel() {
            unregister.run();
            stream.closed();
        }
    }
}
