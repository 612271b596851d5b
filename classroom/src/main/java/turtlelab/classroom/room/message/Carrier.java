package turtlelab.classroom.room.message;

import java.io.IOException;
import java.time.Duration;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Http;

/**
 * A transport for requests to a room.
 */
public interface Carrier {
    /** How long a room keeps a listener waiting at most. */
    Duration LONG_POLL = Duration.ofSeconds(20);

    /**
 * Sends a request and returns the JSON response.
 * @param token empty for none
 * @throws Refusal if the room rejects it
 * @throws IOException if the room does not respond
 */
    String carry(String path, String token, String json) throws IOException;

    /**
 * Returns an HTTP transport that uses no proxy and follows no redirect.
 */
    static Carrier to(RoomAddress room) {
        return (path, token, json) -> {
            var request = Http.Request.postJson(room.url() + path, json);
            boolean waits = path.equals(Message.path(Message.Listen.class));
            var limit = Duration.ofSeconds(8).plus(waits ? LONG_POLL : Duration.ZERO);
            return body(Http.send(request.withToken("Bearer " + token), limit));
        };
    }

    private static String body(Http.Reply reply) throws IOException {
        if (reply.status() == 200) {
            return reply.body();
        }
        var sentence = reply.body().strip();
        if (sentence.isEmpty() || sentence.length() > 400 || sentence.startsWith("<")) {
            throw new IOException("something else answers there, with status " + reply.status());
        }
        throw new Refusal(reply.status(), Words.visible(sentence));
    }
}
