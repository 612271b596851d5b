package turtlelab.classroom.journal;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.state.ChangeDescriber;
import turtlelab.classroom.state.LabViewState;
import turtlelab.classroom.state.ViewCaption;
import turtlelab.common.base.Clock;

/**
 * A journal that collects events, adds captions and timeline entries, and retains the last ten
 * minutes. Thread-safe; publishers never wait for readers.
 */
public final class EventJournal implements EventFeed {
    private static final Duration BATCH_DELAY = Duration.ofMillis(40);
    private static final Duration READER_TIMEOUT = Duration.ofSeconds(10);

    private final InstantSource wall;
    private final Clock time;
    private final Duration heartbeat;
    private final Consumer<TimedEvent> sink;
    private final String epoch;
    private final EventWindow window = new EventWindow();
    private LabViewState view = LabViewState.empty();
    private long lastAt;
    private long lastRead;

    /**
     * Creates an empty journal.
     *
     * @param heartbeat the idle time after which a reader gets a heartbeat
     * @param sink receives every new event; must not block
     */
    public EventJournal(InstantSource wall, Clock time, Duration heartbeat, Consumer<TimedEvent> sink) {
        this.wall = wall;
        this.time = time;
        this.heartbeat = heartbeat;
        this.sink = sink;
        epoch = Long.toString(wall.millis(), Character.MAX_RADIX);
        lastRead = time.nanos();
    }

    /** Restores the events of an earlier journal; the state since then is unknown. */
    public synchronized void restore(List<TimedEvent> earlier) {
        earlier.forEach(this::add);
        for (var name : view.nodes()) {
            add(new TimedEvent(lastAt, new LabEvent.Node(name, LabEvent.Health.UNKNOWN, "not observed")));
        }
        if (!earlier.isEmpty()) {
            add(new TimedEvent(lastAt, new LabEvent.Caption("Not observed.")));
        }
    }

    /** Publishes an event, unless it repeats the current state. */
    public void publish(LabEvent event) {
        publish(List.of(event));
    }

    /** Publishes the events of one poll, with no caption between them. */
    public synchronized void publish(List<LabEvent> events) {
        long last = window.last();
        var first = view;
        for (var event : events) {
            var before = view;
            if (before.isNew(event)) {
                append(event);
                new ChangeDescriber(before).of(event).forEach(this::append);
            }
        }
        if (!view.equals(first)) { // most events are messages, which do not change the view
            caption();
        }
        if (window.last() != last) {
            notifyAll();
        }
    }

    private void caption() {
        var caption = new LabEvent.Caption(new ViewCaption(view).text());
        if (view.isNew(caption)) {
            append(caption);
        }
    }

    private void append(LabEvent event) {
        var timed = new TimedEvent(Math.max(lastAt, wall.millis()), event);
        add(timed);
        sink.accept(timed);
    }

    private void add(TimedEvent timed) {
        lastAt = timed.at();
        view = view.with(timed.event());
        window.add(timed);
    }

    public synchronized LabViewState view() {
        return view;
    }

    /** Whether a reader has polled in the last seconds. */
    public synchronized boolean hasReaders() {
        return time.since(lastRead).compareTo(READER_TIMEOUT) < 0;
    }

    @Override
    public Frame next(Optional<String> after) throws InterruptedException {
        var number = after.flatMap(this::numberOf);
        if (number.isPresent() && awaitMore(number.get())) {
            time.pause(BATCH_DELAY); // batch the events that one cause triggers
        }
        return frame(number);
    }

    /**
     * Polls for an in-process reader; one that is too far behind misses events.
     *
     * @param after the number of the reader's last event, 0 at first
     */
    public synchronized Update poll(long after) throws InterruptedException {
        awaitMore(after);
        var lines = window.after(after).orElse(List.of());
        return new Update(
                window.last(), lines.stream().map(EventWindow.Line::timed).toList(), view);
    }

    /** The events up to this number, and the resulting view. */
    public record Update(long last, List<TimedEvent> events, LabViewState view) {}

    private synchronized boolean awaitMore(long number) throws InterruptedException {
        lastRead = time.nanos();
        if (window.last() == number) {
            TimeUnit.NANOSECONDS.timedWait(this, heartbeat.toNanos()); // a spurious wakeup is a heartbeat
        }
        return window.last() != number;
    }

    private synchronized Frame frame(Optional<Long> after) {
        lastRead = time.nanos();
        return after.flatMap(window::after)
                .map(lines -> frame(lines.isEmpty() ? Kind.BEAT : Kind.CHANGES, lines))
                .orElseGet(() -> frame(Kind.WHOLE, window.snapshot()));
    }

    private Frame frame(Kind kind, List<EventWindow.Line> lines) {
        var head = "{\"now\":" + Math.max(lastAt, wall.millis()) + ",\"events\":[";
        var json = lines.stream().map(EventWindow.Line::json).collect(Collectors.joining(",", head, "]}"));
        return new Frame(epoch + "-" + window.last(), kind, json);
    }

    private Optional<Long> numberOf(String id) {
        return id.matches(epoch + "-[0-9]{1,18}")
                ? Optional.of(Long.parseLong(id.substring(epoch.length() + 1)))
                : Optional.empty();
    }
}
