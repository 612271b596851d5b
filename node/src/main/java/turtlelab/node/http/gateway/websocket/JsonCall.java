package turtlelab.node.http.gateway.websocket;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** A call that is served over a WebSocket or a chunked HTTP body. */
public interface JsonCall {

    /**
     * Serves one call to its end, on a thread that may block.
     *
     * @param body the client's messages, one per line
     * @param headers the headers of the upgrade request
     */
    void serve(InputStream body, Map<String, String> headers, JsonResponseWriter responses)
            throws IOException, InterruptedException;
}
