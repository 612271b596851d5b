package turtlelab.node.oracle.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.node.oracle.Line;

/**
 * A v3 watch stream, recorded as one line per event and grouped by watch. Batching and the order between watches may differ between servers.
 */
final class WatchStream implements AutoCloseable {
    private static final Pattern ID = Pattern.compile("watch_id: (-?\\d+)");
    private static final Pattern PROGRESS = Pattern.compile("\\{ header \\{[^}]*} watch_id: -1 }");
    private static final Duration LONGEST = Duration.ofSeconds(20);

    private final Line line;

    private record Heard(long watch, String text) {}

    WatchStream(Line line) {
        this.line = line;
    }

    void send(String request) throws Exception {
        line.send(request);
    }

    /**
 * Receives all pending events. Only turtled sends a progress response after all of them.
 */
    List<String> hearAll() throws Exception {
        line.send("progress_request {}");
        var heard = new ArrayList<Heard>();
        var next = line.next(LONGEST.toMillis());
        while (next != null && !PROGRESS.matcher(next).matches()) {
            heard.addAll(parts(next));
            next = line.next(LONGEST.toMillis());
        }
        if (next == null) {
            heard.add(new Heard(-1, "no answer to a request for progress"));
        }
        return inOrder(heard);
    }

    /**
 * Waits for this many lines, and also takes any further ones that have arrived.
 */
    List<String> hear(int lines, Duration patience) throws InterruptedException {
        var heard = new ArrayList<Heard>();
        while (true) {
            var next = line.next(heard.size() < lines ? patience.toMillis() : 0);
            if (next == null) {
                return inOrder(heard);
            }
            heard.addAll(parts(next));
        }
    }

    private static List<Heard> parts(String answer) {
        var id = ID.matcher(answer);
        long watch = id.find() ? Long.parseLong(id.group(1)) : 0;
        var events = List.of(answer.substring(0, answer.length() - 1).split("events ", -1));
        return events.size() == 1
                ? List.of(new Heard(watch, Side.masked(answer)))
                : events.stream().skip(1).map(it -> new Heard(watch, it.strip())).toList();
    }

    private static List<String> inOrder(List<Heard> heard) {
        return heard.stream()
                .sorted(Comparator.comparingLong(Heard::watch))
                .map(it -> "watch " + it.watch + ": " + it.text)
                .toList();
    }

    @Override
    public void close() {
        line.cancel();
    }
}
