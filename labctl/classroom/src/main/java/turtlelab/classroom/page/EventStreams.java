package turtlelab.classroom.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import turtlelab.classroom.journal.EventFeed;
import turtlelab.classroom.web.WebException;

/** The server-sent event streams to browsers, each at its own pace. */
public final class EventStreams {
    static final int MAX_READERS = 32;

    private final EventFeed feed;
    private final InstantSource clock;
    private int present;
    private Instant lastLeft;

    EventStreams(EventFeed feed, InstantSource clock) {
        this.feed = feed;
        this.clock = clock;
        this.lastLeft = clock.instant();
    }

    /** Returns when the reader disconnects or stalls for the server's idle timeout. */
    void serve(Context http) throws InterruptedException {
        enter();
        try {
            http.contentType("text/event-stream");
            follow(Optional.ofNullable(http.header("Last-Event-ID")), http.res().getOutputStream());
        } catch (IOException _) {
            // That is how every stream ends.
        } finally {
            leave();
        }
    }

    synchronized Duration idleTime() {
        return present > 0 ? Duration.ZERO : Duration.between(lastLeft, clock.instant());
    }

    /** Notes a page without a stream, such as a hidden tab. */
    synchronized void markPresent() {
        lastLeft = clock.instant();
    }

    private void follow(Optional<String> last, OutputStream out) throws IOException, InterruptedException {
        for (var after = last; ; ) {
            var frame = feed.next(after);
            var kind = frame.kind().name().toLowerCase(Locale.ROOT);
            var text = "id: " + frame.id() + "\nevent: " + kind + "\ndata: " + frame.json();
            out.write((text + "\n\n").getBytes(UTF_8));
            out.flush();
            after = Optional.of(frame.id());
        }
    }

    private synchronized void enter() {
        if (present == MAX_READERS) {
            throw new WebException(503, MAX_READERS + " pages show this lab already: close one of them.");
        }
        present++;
    }

    private synchronized void leave() {
        present--;
        lastLeft = clock.instant();
    }
}
