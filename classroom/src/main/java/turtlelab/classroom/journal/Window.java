package turtlelab.classroom.journal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.Seen;
import turtlelab.classroom.picture.Picture;

/**
 * A sliding window of events, numbered from 1, with the state that evicted events produced.
 */
final class Window {
    static final Duration SPAN = Duration.ofMinutes(10);

    /** In characters of JSON. */
    static final int MOST = 16 << 20;

    /**
 * The frame limit in characters; a full frame may add as much again of earlier events.
 */
    static final int DETAIL = 1 << 20;

    private final Deque<Line> lines = new ArrayDeque<>();
    private Picture base = Picture.empty();
    private long last;
    private long size;

    /**
 * An event, serialized once for all readers.
 */
    record Line(Seen seen, String json) {
        Line(Seen seen) {
            this(seen, EventJson.write(seen));
        }
    }

    void add(Seen seen) {
        var line = new Line(seen);
        lines.add(line);
        last++;
        size += line.json().length();
        while (size > MOST || lines.getFirst().seen().at() < seen.at() - SPAN.toMillis()) {
            var oldest = lines.remove();
            size -= oldest.json().length();
            base = base.with(oldest.seen().event());
        }
    }

    long last() {
        return last;
    }

    /**
 * Returns empty if some events were evicted or they exceed a frame.
 */
    Optional<List<Line>> after(long number) {
        long wanted = last - number;
        var newest = newest(lines.reversed().stream().limit(Math.max(0, wanted)));
        return newest.size() == wanted ? Optional.of(newest) : Optional.empty();
    }

    /**
 * Returns all recent events, preceded by the significant older ones.
 */
    List<Line> whole() {
        var detail = newest(lines.reversed().stream());
        var older = lines.stream().limit(lines.size() - detail.size()).toList();
        var story = newest(older.reversed().stream().filter(it -> isStory(it.seen().event())));
        int untold = story.isEmpty() ? older.size() : older.indexOf(story.getFirst());
        var first = fold(base, older.subList(0, untold));
        var logs = fold(first, older.subList(untold, older.size())).events().stream();
        var states = first.events().stream().filter(it -> !(it instanceof Event.Log));
        return Stream.of(
                        at(story.isEmpty() ? detail : story, states),
                        story.stream(),
                        at(detail, logs.filter(Event.Log.class::isInstance)),
                        detail.stream())
                .flatMap(Function.identity())
                .toList();
    }

    /**
 * Whether the event is a rare change of cluster state.
 */
    static boolean isStory(Event event) {
        return switch (event) {
            case Event.Log _, Event.Patience _, Event.Message _, Event.Flow _ -> false;
            case Event.Key _, Event.Unlisted _ -> false;
            default -> true;
        };
    }

    private static Picture fold(Picture from, List<Line> lines) {
        var picture = from;
        for (var line : lines) {
            picture = picture.with(line.seen().event());
        }
        return picture;
    }

    /**
 * Stamps the states with the time of the first line.
 */
    private static Stream<Line> at(List<Line> lines, Stream<Event> states) {
        long at = lines.isEmpty() ? 0 : lines.getFirst().seen().at();
        return states.map(it -> new Line(new Seen(at, it)));
    }

    /** As many as fit into a frame, the oldest first. */
    private static List<Line> newest(Stream<Line> backwards) {
        var size = new AtomicLong();
        return backwards
                .takeWhile(it -> size.addAndGet(it.json().length()) <= DETAIL)
                .toList()
                .reversed();
    }
}
