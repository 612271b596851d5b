package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A bounded list of events, which discards its oldest ones. Not thread-safe. */
final class EventLog {
    static final int MAX_EVENTS = 100_000;
    static final int MAX_CHARACTERS = 8 << 20;
    private static final int MAX_RECENT_SIZES = 20_000;

    private final Deque<TimelineEvent> events = new ArrayDeque<>();
    private int characters;
    private Optional<Duration> discardedUntil = Optional.empty();

    /** The size of the output before each recent line, by the time at which the line was read. */
    private final NavigableMap<Duration, Long> sizes = new TreeMap<>();

    /** The characters of all output so far. A line counts with the break before it, so that it can still grow. */
    private long outputSize;

    private long discardedOutput;

    /** The size of the output when a line was last cut short. */
    private long cutAt = -1;

    void add(TimelineEvent event) {
        recordSize(event.at());
        outputSize += outputSizeOf(event);
        events.add(event);
        characters += event.text().length();
        while (events.size() > MAX_EVENTS || characters > MAX_CHARACTERS) {
            var oldest = events.removeFirst();
            characters -= oldest.text().length();
            discardedOutput += outputSizeOf(oldest);
            extendDiscarded(oldest.at());
        }
    }

    /** Removes an unfinished line, whose longer form is added at this time. */
    TimelineEvent removeLast(Duration at) {
        recordSize(at);
        outputSize -= outputSizeOf(events.getLast());
        characters -= events.getLast().text().length();
        return events.removeLast();
    }

    private void recordSize(Duration at) {
        sizes.putIfAbsent(at, outputSize);
        if (sizes.size() > MAX_RECENT_SIZES) {
            sizes.pollFirstEntry();
        }
    }

    private static int outputSizeOf(TimelineEvent event) {
        return event.kind() == TimelineEvent.Kind.OUTPUT ? event.text().length() + 1 : 0;
    }

    long outputSizeAt(Duration time) {
        var next = sizes.higherEntry(time);
        return next == null ? outputSize : next.getValue();
    }

    boolean hasOutputFrom(long offset) {
        return offset >= discardedOutput && offset > cutAt;
    }

    String outputFrom(long offset) {
        var lines = new ArrayDeque<String>();
        long left = outputSize - offset;
        for (var each = events.descendingIterator(); each.hasNext() && left > 0; ) {
            var event = each.next();
            if (event.kind() == TimelineEvent.Kind.OUTPUT) {
                lines.addFirst(
                        event.text().substring((int) Math.max(0, event.text().length() - left)));
                left -= outputSizeOf(event);
            }
        }
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    void markDiscarded(Duration at) {
        cutAt = outputSize;
        extendDiscarded(at);
    }

    private void extendDiscarded(Duration at) {
        discardedUntil = Optional.of(Collections.max(List.of(at, discardedUntil.orElse(at))));
    }

    /** The time of the latest event that is missing. */
    Optional<Duration> discardedUntil() {
        return discardedUntil;
    }

    List<TimelineEvent> events() {
        return List.copyOf(events);
    }
}
