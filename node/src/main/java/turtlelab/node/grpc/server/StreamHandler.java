package turtlelab.node.grpc.server;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamingRpc;

/**
 * A gRPC handler for one {@link StreamingRpc}, with no thread of its own: requests arrive on the
 * connection's event loop, and any thread may send responses.
 */
final class StreamHandler<Q extends Message, A> implements ServerCallHandler<IncomingMessage<Q>, A> {
    private final StreamingRpc<Q, A> rpc;
    private final OpenStreams open;

    /**
     * Creates a handler.
     *
     * @param open the registry of open calls
     */
    StreamHandler(StreamingRpc<Q, A> rpc, OpenStreams open) {
        this.rpc = rpc;
        this.open = open;
    }

    @Override
    public ServerCall.Listener<IncomingMessage<Q>> startCall(ServerCall<IncomingMessage<Q>, A> call, Metadata headers) {
        var stream = rpc.open(new GrpcSink<>(call), headers);
        open.add(stream);
        call.request(1);
        return new CallListener<>(stream, () -> open.remove(stream));
    }

    /** The sink of a gRPC call. {@link StreamingRpc#open} ensures one calling thread at a time. */
    private static final class GrpcSink<A> implements ResponseSink<A> {
        private final ServerCall<?, A> call;
        private boolean headersSent;

        GrpcSink(ServerCall<?, A> call) {
            this.call = call;
        }

        @Override
        public void send(A response) {
            if (call.isCancelled()) {
                return;
            }
            if (!headersSent) {
                headersSent = true;
                call.sendHeaders(new Metadata());
            }
            call.sendMessage(response);
        }

        @Override
        public boolean isReady() {
            return call.isReady();
        }

        @Override
        public void requestMore(int requests) {
            call.request(requests);
        }

        @Override
        public void end() {
            close(Status.OK);
        }

        @Override
        public void fail(EtcdError error) {
            close(error.status());
        }

        private void close(Status status) {
            if (!call.isCancelled()) {
                call.close(status, new Metadata());
            }
        }
    }

    private static final class CallListener<Q extends Message> extends ServerCall.Listener<IncomingMessage<Q>> {
        private final StreamListener<Q> stream;
        private final Runnable unregister;

        CallListener(StreamListener<Q> stream, Runnable unregister) {
            this.stream = stream;
            this.unregister = unregister;
        }

        @Override
        public void onMessage(IncomingMessage<Q> incoming) {
            switch (incoming) {
                case IncomingMessage.Parsed<Q>(var request) -> stream.request(request);
                case IncomingMessage.Unreadable<Q>(var why) -> stream.unreadable(why);
            }
        }

        @Override
        public void onHalfClose() {
            stream.halfClosed();
        }

        @Override
        public void onReady() {
            stream.ready();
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
