package turtlelab.node.differential.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.differential.ScriptStream;

/**
 * A v3 watch stream, recorded as one line per event and grouped by watch. Batching and the order
 * between watches may differ between servers.
 */
final class V3WatchRecorder implements AutoCloseable {
    private static final Pattern ID = Pattern.compile("watch_id: (-?\\d+)");
    private static final Pattern PROGRESS = Pattern.compile("\\{ header \\{[^}]*} watch_id: -1 }");
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(20);

    private final ScriptStream line;

    private record Received(long watch, String text) {}

    V3WatchRecorder(ScriptStream line) {
        this.line = line;
    }

    void send(String request) throws Exception {
        line.send(request);
    }

    /** Receives all pending events. Only turtled sends a progress response after all of them. */
    List<String> receiveAll() throws Exception {
        line.send("progress_request {}");
        var received = new ArrayList<Received>();
        var next = line.next(TIMEOUT.toMillis());
        while (next != null && !PROGRESS.matcher(next).matches()) {
            received.addAll(parts(next));
            next = line.next(TIMEOUT.toMillis());
        }
        if (next == null) {
            received.add(new Received(-1, "no answer to a request for progress"));
        }
        return inOrder(received);
    }

    /** Waits for this many lines, and also takes any further ones that have arrived. */
    List<String> receive(int lines, Duration timeout) throws InterruptedException {
        var received = new ArrayList<Received>();
        while (true) {
            var next = line.next(received.size() < lines ? timeout.toMillis() : 0);
            if (next == null) {
                return inOrder(received);
            }
            received.addAll(parts(next));
        }
    }

    private static List<Received> parts(String response) {
        var id = ID.matcher(response);
        long watch = id.find() ? Long.parseLong(id.group(1)) : 0;
        var events = List.of(response.substring(0, response.length() - 1).split("events ", -1));
        return events.size() == 1
                ? List.of(new Received(watch, ComparedServer.masked(response)))
                : events.stream()
                        .skip(1)
                        .map(it -> new Received(watch, it.strip()))
                        .toList();
    }

    private static List<String> inOrder(List<Received> received) {
        return received.stream()
                .sorted(Comparator.comparingLong(Received::watch))
                .map(it -> "watch " + it.watch + ": " + it.text)
                .toList();
    }

    @Override
    public void close() {
        line.cancel();
    }
}
