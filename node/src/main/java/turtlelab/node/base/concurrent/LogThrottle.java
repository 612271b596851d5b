package turtlelab.node.base.concurrent;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.TimeSource;

/** A throttle that logs each distinct message at most once a minute. Thread-safe. */
public final class LogThrottle {
    private static final Logger LOG = LoggerFactory.getLogger(LogThrottle.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_TRACKED = 256;

    private final TimeSource time;
    private final Map<String, Long> quietUntil = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > MAX_TRACKED;
        }
    };

    public LogThrottle(TimeSource time) {
        this.time = time;
    }

    public void warn(String text) {
        if (isDue(text)) {
            LOG.warn("{}", text);
        }
    }

    /** Whether the message may be logged now; if so, it is suppressed for the next minute. */
    public synchronized boolean isDue(String text) {
        var until = quietUntil.get(text);
        if (until != null && !time.isPast(until)) {
            return false;
        }
        quietUntil.remove(text);
        quietUntil.put(text, time.deadline(INTERVAL));
        return true;
    }
}
