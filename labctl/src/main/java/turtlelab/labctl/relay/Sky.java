package turtlelab.labctl.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import turtlelab.join.base.Clock;

/**
 * The current faults of all links, shared by their connections. Thread-safe.
 */
public final class Sky {

    private final Clock time;
    private final RandomGenerator chance;
    private final Map<Link, Long> busyUntil = new HashMap<>();
    private volatile Map<Link, Weather> weather = Map.of();

    public Sky(Clock time, RandomGenerator chance) {
        this.time = time;
        this.chance = chance;
    }

    /**
 * Replaces the table; links that are not listed have no faults.
 */
    public void set(Map<Link, Weather> next) {
        weather = Map.copyOf(next);
    }

    Clock time() {
        return time;
    }

    boolean isClear() {
        return weather.isEmpty();
    }

    Weather over(Link link) {
        return weather.getOrDefault(link, Weather.FAIR);
    }

    /**
 * The arrival time of bytes sent now.
 */
    synchronized long arrival(Link link) {
        return time.nanos() + over(link).nanos(chance);
    }

    /**
 * Reserves bandwidth for these bytes after all earlier reservations; returns the finish time.
 */
    synchronized long take(Link link, int bytes) {
        long now = time.nanos();
        long through =
                Math.max(now, busyUntil.getOrDefault(link, now))
                        + (long) (bytes * 1e9 / over(link).bytesPerSecond());
        busyUntil.put(link, through);
        return through;
    }
}
