package turtlelab.classroom.journal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.state.LabViewState;

/** A sliding window of events, numbered from 1, with the state that evicted events produced. */
final class EventWindow {
    static final Duration RETENTION = Duration.ofMinutes(10);

    /** In characters of JSON. */
    static final int MAX_SIZE = 16 << 20;

    /** The frame limit in characters; a full frame may add as much again of earlier events. */
    static final int MAX_FRAME_SIZE = 1 << 20;

    private final Deque<Line> lines = new ArrayDeque<>();
    private LabViewState base = LabViewState.empty();
    private long last;
    private long size;

    /** An event, serialized once for all readers. */
    record Line(TimedEvent timed, String json) {
        Line(TimedEvent timed) {
            this(timed, EventJson.write(timed));
        }
    }

    void add(TimedEvent timed) {
        var line = new Line(timed);
        lines.add(line);
        last++;
        size += line.json().length();
        while (size > MAX_SIZE || lines.getFirst().timed().at() < timed.at() - RETENTION.toMillis()) {
            var oldest = lines.remove();
            size -= oldest.json().length();
            base = base.with(oldest.timed().event());
        }
    }

    long last() {
        return last;
    }

    /** Returns empty if some events were evicted or they exceed a frame. */
    Optional<List<Line>> after(long number) {
        long wanted = last - number;
        var newest = newest(lines.reversed().stream().limit(Math.max(0, wanted)));
        return newest.size() == wanted ? Optional.of(newest) : Optional.empty();
    }

    /** Returns all recent events, preceded by the significant older ones. */
    List<Line> snapshot() {
        var detail = newest(lines.reversed().stream());
        var older = lines.stream().limit(lines.size() - detail.size()).toList();
        var significant = newest(
                older.reversed().stream().filter(it -> isSignificant(it.timed().event())));
        int skipped = significant.isEmpty() ? older.size() : older.indexOf(significant.getFirst());
        var first = fold(base, older.subList(0, skipped));
        var logs = fold(first, older.subList(skipped, older.size())).events().stream();
        var states = first.events().stream().filter(EventWindow::isSignificant);
        return Stream.of(
                        at(significant.isEmpty() ? detail : significant, states),
                        significant.stream(),
                        at(detail, logs.filter(it -> !isSignificant(it))),
                        detail.stream())
                .flatMap(Function.identity())
                .toList();
    }

    /** Whether the event is a rare change of cluster state. */
    static boolean isSignificant(LabEvent event) {
        return switch (event) {
            case LabEvent.Log _, LabEvent.Patience _, LabEvent.Message _, LabEvent.Flow _ -> false;
            case LabEvent.Key _, LabEvent.Unlisted _, LabEvent.Progress _, LabEvent.Leases _ -> false;
            case LabEvent.Metrics _, LabEvent.Rejection _, LabEvent.Call _, LabEvent.Order _ -> false;
            case LabEvent.Figures _, LabEvent.KeysReset _ -> false;
            default -> true;
        };
    }

    private static LabViewState fold(LabViewState from, List<Line> lines) {
        var view = from;
        for (var line : lines) {
            view = view.with(line.timed().event());
        }
        return view;
    }

    /** Stamps the states with the time of the first line. */
    private static Stream<Line> at(List<Line> lines, Stream<LabEvent> states) {
        long at = lines.isEmpty() ? 0 : lines.getFirst().timed().at();
        return states.map(it -> new Line(new TimedEvent(at, it)));
    }

    /** As many as fit into a frame, the oldest first. */
    private static List<Line> newest(Stream<Line> backwards) {
        var size = new AtomicLong();
        return backwards
                .takeWhile(it -> size.addAndGet(it.json().length()) <= MAX_FRAME_SIZE)
                .toList()
                .reversed();
    }
}
