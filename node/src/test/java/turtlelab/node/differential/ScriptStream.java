package turtlelab.node.differential;

import org.jspecify.annotations.Nullable;

/** An open stream to a server that takes requests and yields responses as lines. */
public interface ScriptStream {
    /** Sends a request. */
    void send(String request) throws Exception;

    /** The next response, or null on timeout. */
    @Nullable
    String next(long millis) throws InterruptedException;

    /** Cancels the stream. */
    void cancel();
}
