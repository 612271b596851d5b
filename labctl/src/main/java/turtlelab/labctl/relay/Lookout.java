package turtlelab.labctl.relay;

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
import turtlelab.join.base.Clock;

/**
 * A publisher of the traffic through all relays. Nothing is counted without subscribers.
 */
public final class Lookout {

    private static final int MOST_UNREAD = 4096;
    private static final long NANOS_PER_MESSAGE = 50_000_000;
    private static final int LEAST_MESSAGES = 2;

    private final Clock time;
    private final LongSupplier wall;
    private final Set<Meter> meters = ConcurrentHashMap.newKeySet();
    private final List<Reader> readers = new CopyOnWriteArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private long readAt;

    /**
 * The totals of a link's traffic that was not published message by message.
 */
    public record Flow(Link link, Map<String, Long> kinds, long bytes) {

        private Flow and(Flow other) {
            var both = new HashMap<>(kinds);
            other.kinds.forEach((kind, count) -> both.merge(kind, count, Long::sum));
            return new Flow(link, both, bytes + other.bytes);
        }
    }

    /**
 * The traffic that a subscriber has not seen yet.
 */
    public record News(List<Passing> messages, List<Flow> flows) {
        private static final int RACE = 50;

        /**
 * Whether there is too much traffic to follow; the cluster is then busy and needs the CPU.
 */
        public boolean races() {
            var counts = flows.stream().flatMap(it -> it.kinds().values().stream());
            return counts.mapToLong(Long::longValue).sum() >= RACE
                    && messages.stream().allMatch(it -> it.fate() == Passing.Fate.PASSED);
        }

        /**
 * Under heavy load, keeps only the latest message of each link.
 */
        public News forTheEye() {
            if (!races()) {
                return this;
            }
            var latest = new LinkedHashMap<Link, Passing>();
            messages.forEach(it -> latest.put(it.link(), it));
            return new News(List.copyOf(latest.values()), flows);
        }
    }

    /**
 * Creates an observer without subscribers.
 * @param wall supplies wall-clock milliseconds
 */
    public Lookout(Clock time, LongSupplier wall) {
        this.time = time;
        this.wall = wall;
        this.readAt = time.nanos();
    }

    /**
 * Starts a subscription, which lasts until it is closed.
 */
    public Reader watch() {
        var reader = new Reader();
        readers.add(reader);
        return reader;
    }

    boolean isWatched() {
        return !readers.isEmpty();
    }

    Clock time() {
        return time;
    }

    long now() {
        return wall.getAsLong();
    }

    Meter meter(Supplier<Link> link) {
        var meter = new Meter(link);
        meters.add(meter);
        return meter;
    }

    void forget(Meter meter) {
        meters.remove(meter);
    }

    /**
 * Creates the event for a message, with the next sequence number.
 */
    Passing note(Link link, Head head) {
        long number = numbers.incrementAndGet();
        var held = Passing.Fate.HELD;
        return new Passing(
                number,
                link,
                head.kind(),
                head.term(),
                head.index(),
                head.entries(),
                held,
                now(),
                0);
    }

    void show(Passing message) {
        for (var reader : readers) {
            var _ = reader.messages.offer(message); // a slow subscriber misses messages
        }
    }

    /**
 * Allows twenty messages per second on each connection, and ten flows on each link.
 */
    private synchronized void readMeters() {
        long earned = (time.nanos() - readAt) / NANOS_PER_MESSAGE;
        if (earned < LEAST_MESSAGES) {
            return;
        }
        readAt += earned * NANOS_PER_MESSAGE;
        for (var meter : meters) {
            meter.read(Math.clamp(earned, 0, MOST_UNREAD)).ifPresent(this::show);
        }
    }

    private void show(Flow flow) {
        readers.forEach(reader -> reader.flows.merge(flow.link(), flow, Flow::and));
    }

    /**
 * A subscription to the traffic.
 */
    public final class Reader implements AutoCloseable {
        private final BlockingQueue<Passing> messages = new ArrayBlockingQueue<>(MOST_UNREAD);
        private final Map<Link, Flow> flows = new HashMap<>();

        private Reader() {}

        public News news() {
            synchronized (Lookout.this) {
                readMeters();
                var unread = new ArrayList<Passing>();
                messages.drainTo(unread);
                var news = new News(unread, List.copyOf(flows.values()));
                flows.clear();
                return news;
            }
        }

        @Override
        public void close() {
            readers.remove(this);
        }
    }
}
