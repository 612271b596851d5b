package turtlelab.node.http.gateway.socket;

import java.io.IOException;

/** Where the answers of a call are written, in JSON. Used by the call's one writing thread. */
public interface Answers {

    /** Writes an answer, and sends it at once. */
    void write(String json) throws IOException, InterruptedException;

    /** Writes why the call has failed, its last answer. */
    void fail(int httpStatus, String json) throws IOException, InterruptedException;

    /**
     * Whether the client has gone, as far as one can see.
     *
     * @param isRead whether nobody reads from it any more
     */
    boolean isGone(boolean isRead);
}
