package turtlelab.features.timeline;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A bounded list of events, which discards its oldest ones. Not thread-safe. */
final class EventLog {
    static final int MAX_EVENTS = 100_000;
    private static final int MAX_CHARACTERS = 8 << 20;

    private final Deque<TimelineEvent> events = new ArrayDeque<>();
    private int characters;
    private Optional<Duration> discardedUntil = Optional.empty();

    void add(TimelineEvent event) {
        events.add(event);
        characters += event.text().length();
        while (events.size() > MAX_EVENTS || characters > MAX_CHARACTERS) {
            var oldest = events.removeFirst();
            characters -= oldest.text().length();
            markDiscarded(oldest.at());
        }
    }

    TimelineEvent removeLast() {
        characters -= events.getLast().text().length();
        return events.removeLast();
    }

    void markDiscarded(Duration at) {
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
