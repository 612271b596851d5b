package turtlelab.node.listener.admission;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.LogThrottle;

/** The limit on the open connections of one server, each of which takes heap. Thread-safe. */
public final class ConnectionLimit {
    private static final LogThrottle LOG = new LogThrottle(TimeSource.SYSTEM);

    private static final int TLS_BYTES = 5 * 1024;

    private final HeapAccount memory = HeapTotal.OF_PROCESS.openPriorityAccount(Long.MAX_VALUE, HeapShares.RESERVE);
    private final AtomicInteger open = new AtomicInteger();
    private final int plainBytes;

    /** Creates a limit for connections that take this much heap when they are idle and have no TLS. */
    public ConnectionLimit(int plainBytes) {
        this.plainBytes = plainBytes;
    }

    /** Throws if the server must close a new connection. */
    public void check() throws IOException {
        if (open.get() >= HeapShares.MAX_CONNECTIONS || memory.available() < bytesOf(true)) {
            var reason =
                    "too many connections for the free heap: a new one was closed; close some, or raise TURTLED_HEAP";
            LOG.warn(reason);
            throw new IOException(reason);
        }
    }

    public void add(boolean hasTls) {
        open.incrementAndGet();
        memory.add(bytesOf(hasTls));
    }

    public void remove(boolean hasTls) {
        open.decrementAndGet();
        memory.release(bytesOf(hasTls));
    }

    private int bytesOf(boolean hasTls) {
        return plainBytes + (hasTls ? TLS_BYTES : 0);
    }
}
