package turtlelab.node.oracle.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.node.oracle.Line;

/**
 * A stream of v3 watches, heard as one line for each event, watch by watch. How events are bundled,
 * and which watch is told first, is each server's own business.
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

    /** All there is to hear. Only turtled answers a request for progress behind all of it. */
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

    /** Waits for so many lines, and takes what else has come. */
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
