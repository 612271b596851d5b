package turtlelab.labctl.fault.traffic;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;

/** A decoder of one HTTP request and its response, or of one gRPC call. */
interface CallDecoder {
    /** The memory that is counted for a call, and for each request or watch that it remembers. */
    int ENTRY_BYTES = 2048;

    /** The receiver of what a connection's calls have decoded. */
    interface Listener {
        void onEvent(TrafficEvent event);

        /** Takes the name of the user as whom the client tries to log in. */
        void onUser(String name);
    }

    /**
     * The end of a call.
     *
     * @param error empty if the server has completed the call
     */
    record Ending(String error, boolean isByClient) {
        static final Ending COMPLETE = new Ending("", false);
    }

    static CallDecoder open(String verb, String uri, boolean isGrpc, Listener listener) {
        var target = new QueryStringDecoder(uri);
        var method = EtcdMethod.find(target.rawPath());
        if (method.isPresent()) {
            return new V3CallDecoder(method.get(), isGrpc, listener);
        }
        return target.rawPath().startsWith(V2CallDecoder.KEYS)
                ? new V2CallDecoder(verb, target, listener)
                : new OpaqueCallDecoder((isGrpc ? "call" : verb) + " " + target.rawPath(), listener);
    }

    default void readRequest(byte[] bytes) {}

    /** Takes the response's HTTP status, before its body. */
    void readStatus(int status);

    default void readResponse(byte[] bytes) {}

    void end(Ending ending);

    /** The call's open watches, each with this node. */
    default List<ClientState.Watch> watchesAt(String node) {
        return List.of();
    }

    default boolean isWatching() {
        return false;
    }

    default long retainedBytes() {
        return ENTRY_BYTES;
    }
}
