package turtlelab.node.grpc.stream;

/** A sink for tests whose responses are small and leave at once. */
public interface UnbufferedSink<A> extends ResponseSink<A> {
    @Override
    default void sendPart(byte[] part, boolean isLast) {
        throw new AssertionError("a small response was sent in parts");
    }

    @Override
    default SendBuffer buffer() {
        return new SendBuffer(new SendBudget(1 << 20), new ProtobufFormat());
    }
}
