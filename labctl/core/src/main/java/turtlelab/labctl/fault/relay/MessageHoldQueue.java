package turtlelab.labctl.fault.relay;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.LabClock;

/**
 * The queue of Raft messages in a slowed lab: they are delayed so that a viewer can follow them, or
 * held until delivered manually. It is the only writer of the lab's clock. Messages beyond its
 * capacity are dropped, which Raft tolerates. Thread-safe.
 */
public final class MessageHoldQueue {

    private static final Duration VISIBLE_DELAY = Duration.ofMillis(700);
    private static final int MAX_MESSAGES = 1000;
    private static final long MAX_BYTES = 32 << 20;

    /** A forgotten pause ends by itself, which nothing signals. */
    private static final Duration CLOCK_CHECK_INTERVAL = Duration.ofSeconds(2);

    private final ChangeSignal changes = new ChangeSignal();
    private final LabClock clock;
    private final TrafficObserver observer;
    private final NavigableMap<Long, QueuedMessage> queue = new TreeMap<>();
    private ClockSpeed currentPace = ClockSpeed.FULL;
    private Duration maxDelay = VISIBLE_DELAY;
    private long bytes;
    private long events;

    /**
     * A queued message.
     *
     * @param due delivery time on the host's clock, unless it is held
     * @param shown whether it is published to subscribers
     */
    private record QueuedMessage(TrafficMeter meter, ByteBuffer frame, MessageEvent event, long due, boolean shown) {
        boolean isHeld() {
            return event.fate() == MessageEvent.Status.HELD;
        }
    }

    /**
     * A snapshot of the queue.
     *
     * @param labNanos the time on the lab's clock
     * @param events the number of messages so far that stop a fast-forward
     * @param messages those held or delayed, oldest first
     */
    public record State(ClockSpeed pace, long labNanos, long events, List<MessageEvent> messages) {

        public List<MessageEvent> held() {
            return messages.stream()
                    .filter(it -> it.fate() == MessageEvent.Status.HELD)
                    .toList();
        }
    }

    public MessageHoldQueue(LabClock clock, TrafficObserver observer) {
        this.clock = clock;
        this.observer = observer;
    }

    public TrafficObserver observer() {
        return observer;
    }

    public synchronized State state() {
        syncWithClock();
        var messages = queue.values().stream().map(QueuedMessage::event).toList();
        return new State(currentPace, clock.nanos(), events, messages);
    }

    /**
     * Changes the speed of the lab.
     *
     * @param maxDelay the maximum delay of a message, in lab time
     */
    public synchronized void set(ClockSpeed clockSpeed, Duration maxDelay) {
        this.maxDelay = maxDelay;
        clock.set(clockSpeed, Duration.ZERO);
        syncWithClock();
    }

    /**
     * Runs the clock at normal speed for this duration, or until a significant message arrives.
     *
     * @param seen the caller's last {@link State#events}; the call does nothing if that is stale
     */
    public synchronized void fastForward(Duration length, long seen) {
        syncWithClock();
        if (currentPace == ClockSpeed.FULL || events != seen) {
            return;
        }
        clock.set(currentPace, length);
        for (var queued : List.copyOf(queue.values())) {
            if (currentPace != ClockSpeed.HAND && queued.event().routine()) {
                send(queued, Duration.ZERO);
            }
        }
    }

    /**
     * Delivers a held message; false if there is none.
     *
     * @param isVisible whether it travels long enough for subscribers to follow it
     */
    public synchronized boolean deliverHeld(long number, boolean isVisible) {
        var queued = step(number);
        queued.ifPresent(it -> send(it, isVisible && observer.hasSubscribers() ? VISIBLE_DELAY : Duration.ZERO));
        return queued.isPresent();
    }

    /** Drops a held message; returns false if there is none. */
    public synchronized boolean dropHeld(long number) {
        var queued = step(number);
        queued.ifPresent(this::drop);
        return queued.isPresent();
    }

    /** Finds a held message, and resets the inactivity timeout of the paused clock. */
    private Optional<QueuedMessage> step(long number) {
        syncWithClock();
        var queued = Optional.ofNullable(queue.get(number)).filter(QueuedMessage::isHeld);
        queued.ifPresent(_ -> clock.set(currentPace, Duration.ZERO));
        return queued;
    }

    boolean isSlowed() {
        return clock.speed() != ClockSpeed.FULL;
    }

    /** Queues a message of this connection, or drops it if the link is cut. */
    synchronized void enqueue(TrafficMeter meter, PeerMessageHeader header, ByteBuffer frame, boolean cut) {
        syncWithClock();
        var event = observer.newEvent(meter.link(), header);
        boolean shown = observer.hasSubscribers() && meter.sample(header, frame.limit());
        if (cut || queue.size() >= MAX_MESSAGES || bytes + frame.limit() > MAX_BYTES) {
            publish(event.lost(), shown);
            return;
        }
        if (currentPace == ClockSpeed.HAND || !event.routine()) {
            events++;
            if (clock.isFastForwarding()) {
                clock.set(currentPace, Duration.ZERO);
            }
        }
        bytes += frame.limit();
        schedule(new QueuedMessage(meter, frame, event, 0, shown));
    }

    /** Removes and returns the messages of this connection that are due. */
    synchronized List<ByteBuffer> due(TrafficMeter meter, boolean cut) {
        syncWithClock();
        long now = observer.time().nanos();
        var due = of(meter).filter(it -> !it.isHeld() && now - it.due() >= 0).toList();
        due.forEach(cut ? this::drop : this::remove);
        return cut ? List.of() : due.stream().map(QueuedMessage::frame).toList();
    }

    /** Signalled when a message gets a delivery time or is dropped. */
    ChangeSignal changes() {
        return changes;
    }

    /** How long the writer of this connection may sleep, unless the queue changes. */
    synchronized Duration timeUntilDue(TrafficMeter meter) {
        long now = observer.time().nanos();
        return Duration.ofNanos(of(meter)
                .filter(it -> !it.isHeld())
                .mapToLong(it -> it.due() - now)
                .min()
                .orElse(CLOCK_CHECK_INTERVAL.toNanos()));
    }

    synchronized boolean hasQueued(TrafficMeter meter) {
        return of(meter).findAny().isPresent();
    }

    /** Drops the messages of a closed connection. */
    synchronized void dropAll(TrafficMeter meter) {
        of(meter).toList().forEach(this::drop);
    }

    private Stream<QueuedMessage> of(TrafficMeter meter) {
        return queue.values().stream().filter(it -> it.meter().equals(meter));
    }

    /**
     * Picks up speed changes; a paused clock also resumes by itself after a period of inactivity.
     */
    private void syncWithClock() {
        var clockSpeed = clock.speed();
        if (clockSpeed != currentPace) {
            currentPace = clockSpeed;
            observer.news().signal();
            List.copyOf(queue.values()).forEach(this::reschedule);
        }
    }

    /** A speed change never extends a delay, or repeated changes could hold a message forever. */
    private void reschedule(QueuedMessage queued) {
        if (currentPace == ClockSpeed.HAND
                || queued.isHeld()
                || queued.due() - observer.time().nanos() > delay().toNanos()) {
            schedule(queued);
        }
    }

    private void schedule(QueuedMessage queued) {
        if (currentPace == ClockSpeed.HAND) {
            store(new QueuedMessage(
                    queued.meter(), queued.frame(), queued.event().held(), 0, true));
        } else {
            send(queued, delay());
        }
    }

    private Duration delay() {
        if (currentPace == ClockSpeed.FULL || clock.isFastForwarding()) {
            return Duration.ZERO;
        }
        var longest = currentPace.toHostTime(maxDelay);
        return longest.compareTo(VISIBLE_DELAY) < 0 ? longest : VISIBLE_DELAY;
    }

    private void send(QueuedMessage queued, Duration delay) {
        var event = queued.event().passed(observer.now() + delay.toMillis());
        long due = observer.time().nanos() + delay.toNanos();
        store(new QueuedMessage(queued.meter(), queued.frame(), event, due, queued.shown()));
        changes.signal();
    }

    private void store(QueuedMessage queued) {
        queue.put(queued.event().number(), queued);
        publish(queued.event(), queued.shown());
    }

    private void drop(QueuedMessage queued) {
        remove(queued);
        publish(queued.event().lost(), queued.shown());
        changes.signal();
    }

    private void remove(QueuedMessage queued) {
        queue.remove(queued.event().number());
        bytes -= queued.frame().limit();
    }

    private void publish(MessageEvent event, boolean shown) {
        if (shown) {
            observer.publish(event);
            observer.news().signal();
        }
    }
}
