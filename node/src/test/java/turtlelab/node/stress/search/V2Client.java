package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.common.base.TestTimeouts;

/** A well-behaved v2 client, which keeps its connections. Thread-safe. */
final class V2Client implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final SearchedNode node;

    V2Client(SearchedNode node) {
        this.node = node;
    }

    /** Sets a key, and returns the documented refusal or an empty text. */
    String set(String target, String value) throws IOException, InterruptedException {
        return send(request(target)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(HttpRequest.BodyPublishers.ofString("noValueOnSuccess=true&value=" + value)));
    }

    boolean exists(String path) throws IOException, InterruptedException {
        return !send(request(path)).equals("100");
    }

    String deleteTree(String path) throws IOException, InterruptedException {
        return send(request(path + "?recursive=true").DELETE());
    }

    /** Opens a watch stream, whose events a thread adds to the returned list. */
    List<String> watch(String path) throws IOException, InterruptedException {
        var lines = http.send(request(path + "?wait=true&stream=true").build(), HttpResponse.BodyHandlers.ofLines())
                .body();
        var events = new CopyOnWriteArrayList<String>();
        Thread.ofVirtual().name("v2-watcher").start(() -> {
            try (lines) {
                lines.forEach(events::add);
            } catch (UncheckedIOException e) {
                events.add(e.toString());
            }
        });
        return events;
    }

    /** The number of watchers at the node, or nothing if it has no memory for this client's connection. */
    OptionalLong countWatchers() throws InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(node.clientUrl() + "/v2/stats/store"))
                .timeout(TestTimeouts.ofSeconds(120));
        try {
            var stats = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return OptionalLong.of(
                    JSON.readTree(stats.body()).required("watchers").asLong());
        } catch (IOException _) {
            return OptionalLong.empty();
        }
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(node.clientUrl() + "/v2/keys" + target))
                .timeout(TestTimeouts.ofSeconds(120));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() < 300) {
            return "";
        }
        var error = RefusalCheck.findError(response.body()).orElse(response.body());
        assertThat(error).matches(RefusalCheck::isDocumented, "a documented refusal");
        return error;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
