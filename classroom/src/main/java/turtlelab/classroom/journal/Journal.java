package turtlelab.classroom.journal;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Seen;
import turtlelab.classroom.picture.Narrator;
import turtlelab.classroom.picture.Picture;
import turtlelab.classroom.picture.Summary;
import turtlelab.join.base.Clock;

/**
 * A journal that collects events, adds captions and timeline entries, and retains the last ten minutes. Thread-safe; publishers never wait for readers.
 */
public final class Journal implements Feed {
    private static final Duration GATHERING = Duration.ofMillis(40);
    private static final Duration FORGOTTEN = Duration.ofSeconds(10);

    private final InstantSource wall;
    private final Clock time;
    private final Duration beat;
    private final Consumer<Seen> keeper;
    private final String epoch;
    private final Window window = new Window();
    private Picture picture = Picture.empty();
    private long lastAt;
    private long lastRead;

    /**
 * Creates an empty journal.
 * @param beat the idle time after which a reader gets a heartbeat
 * @param keeper receives every new event; must not block
 */
    public Journal(InstantSource wall, Clock time, Duration beat, Consumer<Seen> keeper) {
        this.wall = wall;
        this.time = time;
        this.beat = beat;
        this.keeper = keeper;
        epoch = Long.toString(wall.millis(), Character.MAX_RADIX);
        lastRead = time.nanos();
    }

    /**
 * Restores the events of an earlier journal; the state since then is unknown.
 */
    public synchronized void recall(List<Seen> earlier) {
        earlier.forEach(this::add);
        for (var name : picture.nodes()) {
            add(new Seen(lastAt, new Event.Node(name, Event.Condition.UNKNOWN, "not observed")));
        }
        if (!earlier.isEmpty()) {
            add(new Seen(lastAt, new Event.Caption("Not observed.")));
        }
    }

    /**
 * Publishes an event, unless it repeats the current state.
 */
    public void tell(Event event) {
        tell(List.of(event));
    }

    /**
 * Publishes the events of one poll, with no caption between them.
 */
    public synchronized void tell(List<Event> events) {
        long last = window.last();
        var first = picture;
        for (var event : events) {
            var before = picture;
            if (before.isNews(event)) {
                note(event);
                new Narrator(before).of(event).forEach(this::note);
            }
        }
        if (!picture.equals(first)) { // most events are messages, which do not change the view
            caption();
        }
        if (window.last() != last) {
            notifyAll();
        }
    }

    private void caption() {
        var caption = new Event.Caption(new Summary(picture).text());
        if (picture.isNews(caption)) {
            note(caption);
        }
    }

    private void note(Event event) {
        var seen = new Seen(Math.max(lastAt, wall.millis()), event);
        add(seen);
        keeper.accept(seen);
    }

    private void add(Seen seen) {
        lastAt = seen.at();
        picture = picture.with(seen.event());
        window.add(seen);
    }

    public synchronized Picture picture() {
        return picture;
    }

    /**
 * Whether a reader has polled in the last seconds.
 */
    public synchronized boolean isRead() {
        return time.since(lastRead).compareTo(FORGOTTEN) < 0;
    }

    @Override
    public Frame next(Optional<String> after) throws InterruptedException {
        var number = after.flatMap(this::numberOf);
        if (number.isPresent() && awaitMore(number.get())) {
            time.pause(GATHERING); // batch the events that one cause triggers
        }
        return frame(number);
    }

    /**
 * Polls for an in-process reader; one that is too far behind misses events.
 * @param after the number of the reader's last event, 0 at first
 */
    public synchronized News news(long after) throws InterruptedException {
        awaitMore(after);
        var lines = window.after(after).orElse(List.of());
        return new News(window.last(), lines.stream().map(Window.Line::seen).toList(), picture);
    }

    /**
 * The events up to this number, and the resulting view.
 */
    public record News(long last, List<Seen> events, Picture picture) {}

    private synchronized boolean awaitMore(long number) throws InterruptedException {
        lastRead = time.nanos();
        if (window.last() == number) {
            TimeUnit.NANOSECONDS.timedWait(this, beat.toNanos()); // a spurious wakeup is a heartbeat
        }
        return window.last() != number;
    }

    private synchronized Frame frame(Optional<Long> after) {
        lastRead = time.nanos();
        return after.flatMap(window::after)
                .map(lines -> frame(lines.isEmpty() ? Kind.BEAT : Kind.CHANGES, lines))
                .orElseGet(() -> frame(Kind.WHOLE, window.whole()));
    }

    private Frame frame(Kind kind, List<Window.Line> lines) {
        var head = "{\"now\":" + Math.max(lastAt, wall.millis()) + ",\"events\":[";
        var json =
                lines.stream().map(Window.Line::json).collect(Collectors.joining(",", head, "]}"));
        return new Frame(epoch + "-" + window.last(), kind, json);
    }

    private Optional<Long> numberOf(String id) {
        return id.matches(epoch + "-[0-9]{1,18}")
                ? Optional.of(Long.parseLong(id.substring(epoch.length() + 1)))
                : Optional.empty();
    }
}
