package turtlelab.node.listener.admission;

import java.io.IOException;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.LogThrottle;

/** The limit on the open connections of one server, each of which takes heap. */
public final class ConnectionLimit {
    private static final LogThrottle LOG = new LogThrottle(TimeSource.SYSTEM);

    private ConnectionLimit() {}

    /** Throws if a server with this many connections must close a new one. */
    public static void check(int open) throws IOException {
        if (open >= HeapShares.MAX_CONNECTIONS) {
            var reason =
                    "too many connections: a new one was closed because %d are open; close some, or raise TURTLED_HEAP"
                            .formatted(HeapShares.MAX_CONNECTIONS);
            LOG.warn(reason);
            throw new IOException(reason);
        }
    }
}
