package turtlelab.node.grpc.stream;

import turtlelab.node.grpc.EtcdError;

/**
 * A listener for the events of one streaming call. The transport delivers them one at a time, on a
 * thread that must not be blocked.
 */
public interface StreamListener<Q> {
    /**
     * Receives a request, in order. The next one is delivered after {@link
     * ResponseSink#requestMore}.
     */
    void request(Q request);

    /** Called for a message that cannot be parsed. */
    default void unreadable(EtcdError error) {}

    /** The client will send no more requests, but may still expect responses. */
    void halfClosed();

    /** Called when {@link ResponseSink#isReady} is true again; may be spurious. */
    default void ready() {}

    /** Called once, as the last event, when either side has ended the call. */
    default void closed() {}

    /** Returns a listener that ignores all events. */
    static <Q> StreamListener<Q> noop() {
        return new StreamListener<>() {
            @Override
            public void request(Q request) {}

            @Override
            public void halfClosed() {}
        };
    }
}
