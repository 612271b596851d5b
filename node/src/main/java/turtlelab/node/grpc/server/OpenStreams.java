package turtlelab.node.grpc.server;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;

/**
 * A registry of open streaming calls. On shutdown it fails them, and any new ones, with an explicit
 * error: clients then resume on another member, but give up on a stream that is just cut.
 * Thread-safe.
 */
final class OpenStreams {
    private final Set<ResponseSink<?>> open = ConcurrentHashMap.newKeySet();
    private final int maxStreams;
    private volatile boolean stopping;

    /**
     * @param maxStreams the number of open streams above which new ones are rejected
     */
    OpenStreams(int maxStreams) {
        this.maxStreams = maxStreams;
    }

    /** Registers a new call. */
    void add(ResponseSink<?> call) {
        open.add(call);
        if (open.size() > maxStreams) {
            call.fail(EtcdError.TOO_MANY_REQUESTS);
        }
        if (stopping) { // Checked after adding, so a concurrent stop() cannot miss the call.
            call.fail(EtcdError.STOPPED);
        }
    }

    /** Removes a finished call. */
    void remove(ResponseSink<?> call) {
        open.remove(call);
    }

    /** Fails all current and future calls. */
    void stop() {
        stopping = true;
        open.forEach(call -> call.fail(EtcdError.STOPPED));
    }
}
