package turtlelab.common.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.tls.Tls;

/** A bounded set of idle connections, so that polling needs no new handshakes. Thread-safe. */
final class ConnectionPool {
    private static final int MAX_IDLE = 32;

    /** Well below the idle timeout of servers, which would race with a request. */
    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private final Deque<Idle> idle = new ArrayDeque<>();

    /** What two requests must share to use one connection. */
    record Key(UrlAuthority server, boolean secure, Tls tls) {}

    private record Idle(Key key, HttpConnection connection, long since) {}

    synchronized Optional<HttpConnection> take(Key key) {
        evict();
        for (var all = idle.descendingIterator(); all.hasNext(); ) {
            var it = all.next();
            if (it.key.equals(key)) {
                all.remove();
                if (it.connection.isReusable()) {
                    return Optional.of(it.connection);
                }
                it.connection.close();
            }
        }
        return Optional.empty();
    }

    synchronized void release(Key key, HttpConnection connection) {
        idle.add(new Idle(key, connection, Clock.SYSTEM.nanos()));
        evict();
    }

    private void evict() {
        while (idle.size() > MAX_IDLE
                || (!idle.isEmpty() && Clock.SYSTEM.since(idle.getFirst().since).compareTo(MAX_AGE) > 0)) {
            idle.remove().connection.close();
        }
    }
}
