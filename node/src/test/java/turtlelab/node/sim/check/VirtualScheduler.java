package turtlelab.node.sim.check;

import java.time.Instant;
import java.util.PriorityQueue;
import turtlelab.node.base.TimeSource;

/** A virtual clock with an event queue, ordered by time and then by insertion. */
public final class VirtualScheduler implements TimeSource {
    public static final long MILLI = 1_000_000;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long now;
    private long sequence;

    public void after(long nanos, Runnable action) {
        events.add(new Event(now + nanos, sequence++, action));
    }

    /** Runs all events due up to a time, and advances the clock to it. */
    public void runUntil(long nanos) {
        for (var next = events.peek(); next != null && next.at <= nanos; next = events.peek()) {
            events.remove();
            now = next.at;
            next.action.run();
        }
        now = nanos;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public Instant now() {
        return Instant.EPOCH.plusNanos(now);
    }

    private record Event(long at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
        }
    }
}
