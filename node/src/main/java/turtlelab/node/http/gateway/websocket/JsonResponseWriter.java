package turtlelab.node.http.gateway.websocket;

import java.io.IOException;
import turtlelab.node.listener.http.ClientConnection;

/** A destination for the JSON responses of a call. Used only by the call's writer thread. */
public interface JsonResponseWriter {

    /** Writes and flushes a response. */
    void write(String json) throws IOException, InterruptedException;

    /** Writes and flushes a part of a response. */
    void writePart(String json, boolean isLast) throws IOException, InterruptedException;

    /** Lifts any idle timeout, because the call has its first request and may now wait for hours. */
    default void keepOpen() {}

    /** The connection, for its idle timeout. Only {@link #isDisconnected} may poll it. */
    ClientConnection connection();

    /** Writes an error as the last response. */
    void fail(int httpStatus, String json) throws IOException, InterruptedException;

    /**
     * Whether the client is known to have disconnected.
     *
     * @param isReaderDone whether the reader thread has finished
     */
    boolean isDisconnected(boolean isReaderDone);
}
