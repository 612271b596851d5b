package turtlelab.node.grpc.stream;

import turtlelab.node.grpc.EtcdError;

/** The sink for a response that is sent in parts. Thread-safe and non-blocking. */
public interface PartSink {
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

    /** Ends the call with an error. */
    void fail(EtcdError error);
}
