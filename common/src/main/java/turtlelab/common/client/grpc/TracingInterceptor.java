package turtlelab.common.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import turtlelab.common.base.DebugLog;

/** An interceptor that traces the method and the status of each call, and none of its messages. */
record TracingInterceptor(String endpoint) implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(ClientCall.Listener<A> listener, Metadata headers) {
                super.start(traceEnd(method.getFullMethodName(), listener), headers);
            }
        };
    }

    private <A> ClientCall.Listener<A> traceEnd(String method, ClientCall.Listener<A> listener) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onClose(Status status, Metadata trailers) {
                var outcome = status.isOk() ? "OK" : status.getCode() + " " + status.getDescription();
                DebugLog.trace("gRPC %s %s -> %s".formatted(endpoint, method, outcome));
                super.onClose(status, trailers);
            }
        };
    }
}
