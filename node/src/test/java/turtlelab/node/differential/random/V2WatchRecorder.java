package turtlelab.node.differential.random;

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
import turtlelab.common.base.TestTimeouts;

/** A v2 watch that records its events. */
final class V2WatchRecorder implements AutoCloseable {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(20);

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Stream<String> lines;

    private V2WatchRecorder(int status, Stream<String> lines) {
        this.lines = lines;
        received.add("status " + status);
    }

    /** Returns once the response headers arrive; from then on the watch misses no event. */
    static V2WatchRecorder open(HttpClient http, String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT).build();
        var answer = http.send(request, BodyHandlers.ofLines());
        var watch = new V2WatchRecorder(answer.statusCode(), answer.body());
        Thread.ofVirtual().name("v2-watch").start(watch::listen);
        return watch;
    }

    /** The distinct events; etcd reports the removal of a directory twice. */
    List<String> received() {
        return received.stream().distinct().toList();
    }

    private void listen() {
        try {
            lines.forEach(line -> received.add(ComparedServer.masked(line)));
            received.add("end");
        } catch (UncheckedIOException _) {
            received.add("broken");
        }
    }

    @Override
    public void close() {
        lines.close();
    }
}
