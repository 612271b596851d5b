package turtlelab.node.grpc;

import com.google.protobuf.Message;
import java.util.function.Consumer;

/** An observer of the unary calls that arrive by gRPC. It runs on the event loops, and must not block. */
public interface CallObserver {
    /** Discards the result of a call. */
    Consumer<RpcResult<? extends Message>> IGNORE_RESULT = _ -> {};

    /** Notes a request, and returns the consumer of its result. A call that is cancelled may get two results. */
    Consumer<RpcResult<? extends Message>> begin(Message request);
}
