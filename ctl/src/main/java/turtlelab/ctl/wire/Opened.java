package turtlelab.ctl.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;

/**
 * A response whose headers have arrived.
 * @param index the v2 store's index in the headers
 * @param body may block indefinitely
 */
public record Opened(int status, long index, InputStream body) implements Answered, AutoCloseable {

    /**
 * Reads the whole response.
 */
    public Reply reply() throws NoReply {
        try (body) {
            return new Reply(status, new String(body.readAllBytes(), UTF_8), index);
        } catch (IOException _) {
            throw NoReply.cutOff();
        }
    }

    /**
 * Abandons the response.
 */
    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException _) { // the rest is not needed
            return;
        }
    }
}
