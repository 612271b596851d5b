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
 * Takes events from those who look, adds the words for them, and keeps the last ten minutes for
 * those who read. Any thread may use it; nobody who tells an event waits for a reader.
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
     * An empty journal.
     *
     * @param beat after so long a reader is told that nothing has changed
     * @param keeper is given every event that is news, and never waits
     */
    public Journal(InstantSource wall, Clock time, Duration beat, Consumer<Seen> keeper) {
        this.wall = wall;
        this.time = time;
        this.beat = beat;
        this.keeper = keeper;
        epoch = Long.toString(wall.millis(), Character.MAX_RADIX);
        lastRead = time.nanos();
    }

    /** Begins with what an earlier journal has kept; of the time since, nothing is known. */
    public synchronized void recall(List<Seen> earlier) {
        earlier.forEach(this::add);
        for (var name : picture.nodes()) {
            add(new Seen(lastAt, new Event.Node(name, Event.Condition.UNKNOWN, "nobody looked")));
        }
        if (!earlier.isEmpty()) {
            add(new Seen(lastAt, new Event.Caption("Nobody looked.")));
        }
    }

    /** Drops a state that is known already. */
    public void tell(Event event) {
        tell(List.of(event));
    }

    /** The same for events of one look, between which there is nothing to say. */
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
        if (!picture.equals(first)) { // messages, which are most events, change no picture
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

    /** Whether somebody has asked for events in the last seconds. */
    public synchronized boolean isRead() {
        return time.since(lastRead).compareTo(FORGOTTEN) < 0;
    }

    @Override
    public Frame next(Optional<String> after) throws InterruptedException {
        var number = after.flatMap(this::numberOf);
        if (number.isPresent() && awaitMore(number.get())) {
            time.pause(GATHERING); // one cause has many effects: they travel together
        }
        return frame(number);
    }

    /**
     * The same for a reader in this process; one who is too far behind misses what was between.
     *
     * @param after the number of the last event that he has, 0 at first
     */
    public synchronized News news(long after) throws InterruptedException {
        awaitMore(after);
        var lines = window.after(after).orElse(List.of());
        return new News(window.last(), lines.stream().map(Window.Line::seen).toList(), picture);
    }

    /** Events up to this number, and the picture after them. */
    public record News(long last, List<Seen> events, Picture picture) {}

    private synchronized boolean awaitMore(long number) throws InterruptedException {
        lastRead = time.nanos();
        if (window.last() == number) {
            TimeUnit.NANOSECONDS.timedWait(this, beat.toNanos()); // waking early is a beat, too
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
