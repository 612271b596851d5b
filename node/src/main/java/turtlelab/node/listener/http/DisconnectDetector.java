package turtlelab.node.listener.http;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A detector of clients that disconnect during a long poll, which HTTP would notice only at the
 * next write. The thread {@code disconnect-detector} polls their sockets once a second.
 */
public final class DisconnectDetector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DisconnectDetector.class);
    private static final long PERIOD_MILLIS = 1000;

    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("disconnect-detector").factory());

    private DisconnectDetector() {}

    /** Starts polling. */
    public static DisconnectDetector start() {
        var detector = new DisconnectDetector();
        var _ = detector.thread.scheduleWithFixedDelay(
                detector::poll, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        return detector;
    }

    /** The registration of a waiting request. Close it before responding. */
    public interface Registration extends AutoCloseable {
        /** The socket is no longer polled when this returns. */
        @Override
        void close();
    }

    /**
     * Starts polling a connection whose request has been fully read.
     *
     * @param onDisconnect called at most once, on the detector's thread; must not block
     */
    public Registration watch(ClientConnection connection, Runnable onDisconnect) {
        var waiter = new Waiter(connection, onDisconnect);
        waiters.add(waiter);
        return waiter;
    }

    /** Logs exceptions, since the scheduler would cancel the task silently. */
    private void poll() {
        try {
            waiters.forEach(Waiter::poll);
        } catch (RuntimeException bug) {
            LOG.error("disconnect detection stopped after an internal error", bug);
            throw bug;
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }

    private final class Waiter implements Registration {
        private final ClientConnection connection;
        private final Runnable onDisconnect;
        private boolean done;

        Waiter(ClientConnection connection, Runnable onDisconnect) {
            this.connection = connection;
            this.onDisconnect = onDisconnect;
        }

        void poll() {
            synchronized (this) {
                if (done || !connection.isDisconnected()) {
                    return;
                }
                done = true;
            }
            waiters.remove(this);
            onDisconnect.run();
        }

        @Override
        public void close() {
            synchronized (this) {
                done = true;
            }
            waiters.remove(this);
        }
    }
}
