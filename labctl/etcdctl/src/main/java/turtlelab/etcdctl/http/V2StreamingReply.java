package turtlelab.etcdctl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;

/**
 * A response whose headers have arrived.
 *
 * @param index the v2 store's index in the headers
 * @param body may block indefinitely
 */
public record V2StreamingReply(int status, long index, InputStream body) implements V2Response, AutoCloseable {

    /** Reads the whole response. */
    public V2Reply reply() throws NoReplyException {
        try (body) {
            return new V2Reply(status, new String(body.readAllBytes(), UTF_8), index);
        } catch (IOException _) {
            throw NoReplyException.eof();
        }
    }

    /** Abandons the response. */
    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException _) { // the rest is not needed
            return;
        }
    }
}
