package turtlelab.etcdctl.client;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/**
 * A detector of whether a call has got a stream. gRPC opens one only after the server's HTTP/2 handshake, so a call
 * without one has sent nothing. An accepted connection proves less: a forwarded port accepts it for a stopped node.
 */
final class StreamDetector extends ClientStreamTracer.Factory implements ClientInterceptor {
    private volatile boolean hasStream;

    boolean hasStream() {
        return hasStream;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sent) {
                hasStream = true;
            }
        };
    }
}
