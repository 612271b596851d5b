package turtlelab.node.oracle.random;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A v2 watch that records its events.
 */
final class V2Watch implements AutoCloseable {
    private static final Duration LONGEST = Duration.ofSeconds(20);

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Stream<String> lines;

    private V2Watch(int status, Stream<String> lines) {
        this.lines = lines;
        heard.add("status " + status);
    }

    /**
 * Returns once the response headers arrive; from then on the watch misses no event.
 */
    static V2Watch open(HttpClient http, String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).timeout(LONGEST).build();
        var answer = http.send(request, BodyHandlers.ofLines());
        var watch = new V2Watch(answer.statusCode(), answer.body());
        Thread.ofVirtual().name("v2-watch").start(watch::listen);
        return watch;
    }

    /**
 * The distinct events; etcd reports the removal of a directory twice.
 */
    List<String> heard() {
        return heard.stream().distinct().toList();
    }

    private void listen() {
        try {
            lines.forEach(line -> heard.add(Side.masked(line)));
            heard.add("end");
        } catch (UncheckedIOException _) {
            heard.add("broken");
        }
    }

    @Override
    public void close() {
        lines.close();
    }
}
