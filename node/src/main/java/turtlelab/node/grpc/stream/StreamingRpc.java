package turtlelab.node.grpc.stream;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import turtlelab.node.grpc.CallCounter;

/**
 * A streaming call of the v3 API, defined once for gRPC, the gateway and metrics.
 *
 * @param method names, message types, and whether the client may send many requests
 * @param path the JSON gateway's path below {@code /v3}, such as {@code /watch}
 * @param toMessage converts a response to etcd's message, for the gateway
 * @param size gives a response's encoded size
 */
public record StreamingRpc<Q extends Message, A>(
        MethodDescriptor<Q, A> method,
        String path,
        StreamServer<Q, A> server,
        Function<A, ? extends Message> toMessage,
        ToIntFunction<A> size,
        CallCounter counter) {

    /** A call whose responses are etcd's protobuf messages. */
    public static <Q extends Message, A extends Message> StreamingRpc<Q, A> of(
            MethodDescriptor<Q, A> method, String path, StreamServer<Q, A> server) {
        return new StreamingRpc<>(
                method, path, server, Function.identity(), Message::getSerializedSize, new CallCounter());
    }

    /** The full service name, such as {@code etcdserverpb.Watch}. */
    public String service() {
        return String.valueOf(method.getServiceName());
    }

    /** The bare method name, such as {@code Watch}. */
    public String name() {
        return String.valueOf(method.getBareMethodName());
    }

    /**
     * Opens and counts a call. Server exceptions become internal errors, and nothing reaches the
     * transport after the end.
     */
    public OpenCall<Q, A> open(ResponseSink<A> transport, Metadata headers) {
        counter.start();
        var call = new OpenCall<Q, A>(method.getFullMethodName(), transport, counter);
        call.open(server, headers);
        return call;
    }
}
