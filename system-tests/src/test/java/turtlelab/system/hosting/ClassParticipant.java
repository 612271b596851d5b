package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;

/** A participant of a hosted class, who sends the requests that the page sends. */
final class ClassParticipant {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(900);

    private final HttpClient client;
    private final String origin;
    private final StringBuilder transcript = new StringBuilder();
    private String token = "none";
    private long after;

    ClassParticipant(HttpClient client, URI link) {
        this.client = client;
        origin = link.getScheme() + "://" + link.getAuthority();
    }

    /** Returns the response, which is a refusal unless it has a token. */
    String join(URI link, String name) throws IOException, InterruptedException {
        var response =
                post("/join", Map.of("name", name, "code", link.getFragment().replace("code=", "")));
        if (response.statusCode() == 200) {
            token = Json.read(response.body()).path("token").asText();
        }
        return response.body();
    }

    /** Returns to a seat, as a browser does that has stored its token. */
    void useToken(String stored) {
        token = stored;
    }

    HttpResponse<String> post(String path, Map<String, ?> body) throws IOException, InterruptedException {
        return client.send(
                request(path)
                        .POST(HttpRequest.BodyPublishers.ofString(Json.write(body)))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Receives the view's events, as a visible page does, until the result is cancelled or the client shut down. */
    Future<?> watch() {
        return client.sendAsync(request("/events").build(), HttpResponse.BodyHandlers.discarding());
    }

    /** Polls the command box, as a visible or hidden page does, until the client is shut down. */
    void stayPresent() {
        Thread.ofVirtual().name("page").start(() -> {
            try {
                for (long last = 0; last >= 0; ) {
                    last = Json.read(
                                    post("/console/poll", Map.of("after", last)).body())
                            .path("last")
                            .asLong(-1);
                }
            } catch (IOException | InterruptedException _) {
                return;
            }
        });
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(origin + path))
                .timeout(TIMEOUT)
                .headers("Origin", origin, "Authorization", "Bearer " + token, "Content-Type", "application/json");
    }

    void begin(String line) throws IOException, InterruptedException {
        var response = post("/console/run", Map.of("line", line));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Runs a line, and returns the transcript since the last call. */
    String type(String line) throws IOException, InterruptedException {
        begin(line);
        return awaitEnd();
    }

    /** All that has been read so far. */
    String transcript() {
        return transcript.toString();
    }

    String awaitEnd() throws IOException, InterruptedException {
        return read((_, running) -> running == 0);
    }

    /** The page, too, polls again when its connection was closed. */
    private HttpResponse<String> poll() throws IOException, InterruptedException {
        try {
            return post("/console/poll", Map.of("after", after));
        } catch (IOException _) {
            return post("/console/poll", Map.of("after", after));
        }
    }

    /** Reads until the text and the number of running commands satisfy the condition. */
    String read(BiPredicate<String, Integer> isComplete) throws IOException, InterruptedException {
        var text = new StringBuilder();
        var deadline = Deadline.in(TIMEOUT, Clock.SYSTEM);
        while (true) {
            var response = poll();
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            var update = Json.read(response.body());
            after = update.path("last").asLong();
            update.path("lines")
                    .forEach(it -> text.append(it.path("text").asText()).append('\n'));
            if (isComplete.test(text.toString(), update.path("running").asInt())) {
                transcript.append(text);
                return text.toString();
            }
            assertThat(deadline.isOver()).as(text::toString).isFalse();
        }
    }
}
