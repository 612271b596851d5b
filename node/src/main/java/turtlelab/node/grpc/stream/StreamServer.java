package turtlelab.node.grpc.stream;

import io.grpc.Metadata;

/** A handler that opens streaming calls. */
@FunctionalInterface
public interface StreamServer<Q, A> {
    /**
     * A client begins a call. Never blocks.
     *
     * @param headers gRPC's metadata; the JSON gateway's is made of HTTP headers as in etcd
     */
    StreamListener<Q> open(ResponseSink<A> sink, Metadata headers);
}
