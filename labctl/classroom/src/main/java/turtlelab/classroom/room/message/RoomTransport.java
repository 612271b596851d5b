package turtlelab.classroom.room.message;

import java.io.IOException;
import java.time.Duration;
import turtlelab.classroom.web.WebException;
import turtlelab.common.http.SimpleHttp;

/** A transport for requests to a room. */
public interface RoomTransport {
    /** How long a room keeps a listener waiting at most. */
    Duration LONG_POLL = Duration.ofSeconds(20);

    /**
     * Sends a request and returns the JSON response.
     *
     * @param token empty for none
     * @throws WebException if the room rejects it
     * @throws IOException if the room does not respond
     */
    String post(String path, String token, String json) throws IOException;

    /** Returns an HTTP transport that uses no proxy and follows no redirect. */
    static RoomTransport to(RoomAddress room) {
        return (path, token, json) -> {
            var request = SimpleHttp.Request.postJson(room.url() + path, json);
            boolean waits = path.equals(SeatMessage.path(SeatMessage.Listen.class));
            var limit = Duration.ofSeconds(8).plus(waits ? LONG_POLL : Duration.ZERO);
            return body(SimpleHttp.send(request.withToken("Bearer " + token), limit));
        };
    }

    private static String body(SimpleHttp.Reply reply) throws IOException {
        if (reply.status() == 200) {
            return reply.body();
        }
        var message = reply.body().strip();
        if (message.isEmpty() || message.length() > 400 || message.startsWith("<")) {
            throw new IOException("something else answers there, with status " + reply.status());
        }
        throw new WebException(reply.status(), RoomText.escape(message));
    }
}
