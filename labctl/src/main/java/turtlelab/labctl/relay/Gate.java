package turtlelab.labctl.relay;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.join.motion.LabClock;
import turtlelab.join.motion.Pace;

/**
 * The queue of Raft messages in a slowed lab: they are delayed so that a viewer can follow them, or held until delivered manually. It is the only writer of the lab's clock. Messages beyond its capacity are dropped, which Raft tolerates. Thread-safe.
 */
public final class Gate {

    private static final Duration WALK = Duration.ofMillis(700);
    private static final int MOST_LETTERS = 1000;
    private static final long MOST_BYTES = 32 << 20;

    private final LabClock clock;
    private final Lookout lookout;
    private final NavigableMap<Long, Letter> letters = new TreeMap<>();
    private Pace planned = Pace.FULL;
    private Duration longestWalk = WALK;
    private long bytes;
    private long events;

    /**
 * A queued message.
 * @param due delivery time on the host's clock, unless it is held
 * @param shown whether it is published to subscribers
 */
    private record Letter(Meter way, ByteBuffer frame, Passing passing, long due, boolean shown) {
        boolean isHeld() {
            return passing.fate() == Passing.Fate.HELD;
        }
    }

    /**
 * A snapshot of the queue.
 * @param labNanos the time on the lab's clock
 * @param events the number of messages so far that stop a fast-forward
 * @param messages those held or delayed, oldest first
 */
    public record State(Pace pace, long labNanos, long events, List<Passing> messages) {

        public List<Passing> held() {
            return messages.stream().filter(it -> it.fate() == Passing.Fate.HELD).toList();
        }
    }

    public Gate(LabClock clock, Lookout lookout) {
        this.clock = clock;
        this.lookout = lookout;
    }

    public Lookout lookout() {
        return lookout;
    }

    public synchronized State state() {
        followClock();
        var messages = letters.values().stream().map(Letter::passing).toList();
        return new State(planned, clock.nanos(), events, messages);
    }

    /**
 * Changes the speed of the lab.
 * @param longestWalk the maximum delay of a message, in lab time
 */
    public synchronized void set(Pace pace, Duration longestWalk) {
        this.longestWalk = longestWalk;
        clock.set(pace, Duration.ZERO);
        followClock();
    }

    /**
 * Runs the clock at normal speed for this duration, or until a significant message arrives.
 * @param seen the caller's last {@link State#events}; the call does nothing if that is stale
 */
    public synchronized void leap(Duration length, long seen) {
        followClock();
        if (planned == Pace.FULL || events != seen) {
            return;
        }
        clock.set(planned, length);
        for (var letter : List.copyOf(letters.values())) {
            if (planned != Pace.HAND && letter.passing().routine()) {
                send(letter, Duration.ZERO);
            }
        }
    }

    /**
 * Delivers a held message, with a delay if there are subscribers; false if there is none.
 */
    public synchronized boolean go(long number) {
        var letter = step(number);
        letter.ifPresent(it -> send(it, lookout.isWatched() ? WALK : Duration.ZERO));
        return letter.isPresent();
    }

    /**
 * Drops a held message; returns false if there is none.
 */
    public synchronized boolean lose(long number) {
        var letter = step(number);
        letter.ifPresent(this::drop);
        return letter.isPresent();
    }

    /**
 * Finds a held message, and resets the inactivity timeout of the paused clock.
 */
    private Optional<Letter> step(long number) {
        followClock();
        var letter = Optional.ofNullable(letters.get(number)).filter(Letter::isHeld);
        letter.ifPresent(_ -> clock.set(planned, Duration.ZERO));
        return letter;
    }

    boolean isSlowed() {
        return clock.pace() != Pace.FULL;
    }

    /**
 * Queues a message of this connection, or drops it if the link is cut.
 */
    synchronized void admit(Meter way, Head head, ByteBuffer frame, boolean cut) {
        followClock();
        var passing = lookout.note(way.link(), head);
        boolean shown = lookout.isWatched() && way.picks(head, frame.limit());
        if (cut || letters.size() >= MOST_LETTERS || bytes + frame.limit() > MOST_BYTES) {
            show(passing.lost(), shown);
            return;
        }
        if (planned == Pace.HAND || !passing.routine()) {
            events++;
            if (clock.isLeaping()) {
                clock.set(planned, Duration.ZERO);
            }
        }
        bytes += frame.limit();
        plan(new Letter(way, frame, passing, 0, shown));
    }

    /**
 * Removes and returns the messages of this connection that are due.
 */
    synchronized List<ByteBuffer> due(Meter way, boolean cut) {
        followClock();
        long now = lookout.time().nanos();
        var due = of(way).filter(it -> !it.isHeld() && now - it.due() >= 0).toList();
        due.forEach(cut ? this::drop : this::remove);
        return cut ? List.of() : due.stream().map(Letter::frame).toList();
    }

    synchronized boolean keeps(Meter way) {
        return of(way).findAny().isPresent();
    }

    /**
 * Drops the messages of a closed connection.
 */
    synchronized void abandon(Meter way) {
        of(way).toList().forEach(this::drop);
    }

    private Stream<Letter> of(Meter way) {
        return letters.values().stream().filter(it -> it.way().equals(way));
    }

    /**
 * Picks up speed changes; a paused clock also resumes by itself after a period of inactivity.
 */
    private void followClock() {
        var pace = clock.pace();
        if (pace != planned) {
            planned = pace;
            List.copyOf(letters.values()).forEach(this::planAgain);
        }
    }

    /**
 * A speed change never extends a delay, or repeated changes could hold a message forever.
 */
    private void planAgain(Letter letter) {
        if (planned == Pace.HAND
                || letter.isHeld()
                || letter.due() - lookout.time().nanos() > walk().toNanos()) {
            plan(letter);
        }
    }

    private void plan(Letter letter) {
        if (planned == Pace.HAND) {
            keep(new Letter(letter.way(), letter.frame(), letter.passing().held(), 0, true));
        } else {
            send(letter, walk());
        }
    }

    private Duration walk() {
        if (planned == Pace.FULL || clock.isLeaping()) {
            return Duration.ZERO;
        }
        var longest = planned.stretch(longestWalk);
        return longest.compareTo(WALK) < 0 ? longest : WALK;
    }

    private void send(Letter letter, Duration walk) {
        var passing = letter.passing().passed(lookout.now() + walk.toMillis());
        long due = lookout.time().nanos() + walk.toNanos();
        keep(new Letter(letter.way(), letter.frame(), passing, due, letter.shown()));
    }

    private void keep(Letter letter) {
        letters.put(letter.passing().number(), letter);
        show(letter.passing(), letter.shown());
    }

    private void drop(Letter letter) {
        remove(letter);
        show(letter.passing().lost(), letter.shown());
    }

    private void remove(Letter letter) {
        letters.remove(letter.passing().number());
        bytes -= letter.frame().limit();
    }

    private void show(Passing passing, boolean shown) {
        if (shown) {
            lookout.show(passing);
        }
    }
}
