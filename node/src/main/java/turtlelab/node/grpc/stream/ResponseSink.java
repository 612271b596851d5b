package turtlelab.node.grpc.stream;

/**
 * The sink for the responses of a streaming call. Thread-safe and non-blocking. All calls are
 * ignored after {@link #end}, {@link #fail} or a disconnect.
 */
public interface ResponseSink<A> extends PartSink {
    /**
     * Sends a response. It is buffered until the client reads it, so check {@link #isReady} before
     * sending many.
     */
    void send(A response);

    /** Allows this many more requests to be delivered; the first is delivered automatically. */
    void requestMore(int requests);

    /** Ends the call with success. */
    void end();
}
