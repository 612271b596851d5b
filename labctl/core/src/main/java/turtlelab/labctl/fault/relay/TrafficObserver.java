package turtlelab.labctl.fault.relay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.Clock;

/** A publisher of the traffic through all relays. Nothing is counted without subscribers. */
public final class TrafficObserver {

    private static final int MAX_UNREAD = 4096;
    private static final long NANOS_PER_MESSAGE = 50_000_000;
    private static final int MIN_MESSAGES = 2;

    private final Clock time;
    private final LongSupplier wall;
    private final Set<TrafficMeter> meters = ConcurrentHashMap.newKeySet();
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private final ChangeSignal news = new ChangeSignal();
    private long readAt;

    /** The totals of a link's traffic that was not published message by message. */
    public record Flow(RelayLink link, Map<String, Long> kinds, long bytes) {

        private Flow plus(Flow other) {
            var both = new HashMap<>(kinds);
            other.kinds.forEach((kind, count) -> both.merge(kind, count, Long::sum));
            return new Flow(link, both, bytes + other.bytes);
        }
    }

    /** The traffic that a subscriber has not seen yet. */
    public record Update(List<MessageEvent> messages, List<Flow> flows) {
        private static final int BUSY_THRESHOLD = 50;

        /**
         * Whether there is too much traffic to follow; the cluster is then busy and needs the CPU.
         */
        public boolean races() {
            var counts = flows.stream().flatMap(it -> it.kinds().values().stream());
            return counts.mapToLong(Long::longValue).sum() >= BUSY_THRESHOLD
                    && messages.stream().allMatch(it -> it.fate() == MessageEvent.Status.PASSED);
        }

        /** Under heavy load, keeps only the latest message of each link. */
        public Update sampled() {
            if (!races()) {
                return this;
            }
            var latest = new LinkedHashMap<RelayLink, MessageEvent>();
            messages.forEach(it -> latest.put(it.link(), it));
            return new Update(List.copyOf(latest.values()), flows);
        }
    }

    /**
     * Creates an observer without subscribers.
     *
     * @param wall supplies wall-clock milliseconds
     */
    public TrafficObserver(Clock time, LongSupplier wall) {
        this.time = time;
        this.wall = wall;
        this.readAt = time.nanos();
    }

    /** Starts a subscription, which lasts until it is closed. */
    public Subscription subscribe() {
        var subscription = new Subscription();
        subscriptions.add(subscription);
        return subscription;
    }

    /** Signalled when subscribers should poll at once. Flows, and heartbeats at normal speed, can wait. */
    public ChangeSignal news() {
        return news;
    }

    boolean hasSubscribers() {
        return !subscriptions.isEmpty();
    }

    Clock time() {
        return time;
    }

    long now() {
        return wall.getAsLong();
    }

    TrafficMeter meter(Supplier<RelayLink> link) {
        var meter = new TrafficMeter(link);
        meters.add(meter);
        return meter;
    }

    void unregister(TrafficMeter meter) {
        meters.remove(meter);
    }

    /** Creates the event for a message, with the next sequence number. */
    MessageEvent newEvent(RelayLink link, PeerMessageHeader header) {
        long number = numbers.incrementAndGet();
        var held = MessageEvent.Status.HELD;
        return new MessageEvent(
                number,
                link,
                header.kind(),
                header.term(),
                header.index(),
                header.entries(),
                header.fields(),
                held,
                now(),
                0);
    }

    void publish(MessageEvent message) {
        for (var subscription : subscriptions) {
            var _ = subscription.messages.offer(message); // a slow subscriber misses messages
        }
    }

    /** Allows twenty messages per second on each connection, and ten flows on each link. */
    private synchronized void readMeters() {
        long earned = (time.nanos() - readAt) / NANOS_PER_MESSAGE;
        if (earned < MIN_MESSAGES) {
            return;
        }
        readAt += earned * NANOS_PER_MESSAGE;
        for (var meter : meters) {
            meter.read(Math.clamp(earned, 0, MAX_UNREAD)).ifPresent(this::publish);
        }
    }

    private void publish(Flow flow) {
        subscriptions.forEach(subscription -> subscription.flows.merge(flow.link(), flow, Flow::plus));
    }

    /** A subscription to the traffic. */
    public final class Subscription implements AutoCloseable {
        private final BlockingQueue<MessageEvent> messages = new ArrayBlockingQueue<>(MAX_UNREAD);
        private final Map<RelayLink, Flow> flows = new HashMap<>();

        private Subscription() {}

        public Update poll() {
            synchronized (TrafficObserver.this) {
                readMeters();
                var unread = new ArrayList<MessageEvent>();
                messages.drainTo(unread);
                var update = new Update(unread, List.copyOf(flows.values()));
                flows.clear();
                return update;
            }
        }

        @Override
        public void close() {
            subscriptions.remove(this);
        }
    }
}
