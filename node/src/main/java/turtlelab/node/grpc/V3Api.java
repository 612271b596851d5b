package turtlelab.node.grpc;

import java.util.List;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.StreamingRpc;

/** All calls of the v3 API that this node serves, and the budgets that their transports share. */
public record V3Api(
        List<Rpc<?, ?>> unary,
        List<StreamingRpc<?, ?>> streaming,
        SendBudget sendBudget,
        ResponseMemoryPool responses) {
    public V3Api {
        unary = List.copyOf(unary);
        streaming = List.copyOf(streaming);
    }

    /** How many unary calls have ended with an error. */
    public long failures() {
        return unary.stream().mapToLong(it -> it.counter().failed()).sum();
    }

    public OpenStreams openStreams() {
        return responses.streams();
    }
}
