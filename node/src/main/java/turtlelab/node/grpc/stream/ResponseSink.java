package turtlelab.node.grpc.stream;

import turtlelab.node.grpc.EtcdError;

/**
 * The sink for the responses of a streaming call. Thread-safe and non-blocking. All calls are
 * ignored after {@link #end}, {@link #fail} or a disconnect.
 */
public interface ResponseSink<A> {
    /**
     * Sends a response. It is buffered until the client reads it, so check {@link #isReady} before
     * sending many.
     */
    void send(A response);

    /**
     * Sends a part of a response, in the buffer's format. The buffer must be empty before each part, and before the
     * response that follows the last one.
     */
    void sendPart(byte[] part, boolean isLast);

    /** The account of what was sent and has not left yet. */
    SendBuffer buffer();

    /**
     * Whether the send buffer has space. If not, {@link StreamListener#ready} signals when it has.
     */
    boolean isReady();

    /** Allows this many more requests to be delivered; the first is delivered automatically. */
    void requestMore(int requests);

    /** Ends the call with success. */
    void end();

    /** Ends the call with an error. */
    void fail(EtcdError error);
}
