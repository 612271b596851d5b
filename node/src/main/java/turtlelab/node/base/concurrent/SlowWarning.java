package turtlelab.node.base.concurrent;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;

/**
 * One of etcd's warnings about a slow operation, with the text that operators search for. It is logged at most once a
 * second, and the next line counts what was left out. Thread-safe.
 */
public final class SlowWarning {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Logger log;
    private final TimeSource time;
    private final String text;
    private long quietUntil;
    private long suppressed;

    public SlowWarning(Class<?> source, TimeSource time, String text) {
        this.log = LoggerFactory.getLogger(source);
        this.time = time;
        this.text = text;
        this.quietUntil = time.nanos();
    }

    /** Logs the warning, followed by its details. */
    public synchronized void report(Supplier<String> details) {
        if (!time.isPast(quietUntil)) {
            suppressed++;
            return;
        }
        log.warn(
                "{}: {}{}",
                text,
                details.get(),
                suppressed == 0 ? "" : " (" + suppressed + " more since the last such line)");
        suppressed = 0;
        quietUntil = time.deadline(INTERVAL);
    }

    /** The usual details: how long an operation took, and from what time on it counts as slow. */
    public static String describe(long tookNanos, Duration expected) {
        return "took %d ms, expected less than %d ms"
                .formatted(TimeUnit.NANOSECONDS.toMillis(tookNanos), expected.toMillis());
    }
}
