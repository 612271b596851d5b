package turtlelab.node.front.http;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A detector of clients that disconnect during a long poll, which HTTP would notice only at the next write. The thread {@code disconnect-detector} polls their sockets once a second.
 */
public final class Hangups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Hangups.class);
    private static final long PERIOD_MILLIS = 1000;

    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("disconnect-detector").factory());

    private Hangups() {}

    /**
 * Starts polling.
 */
    public static Hangups start() {
        var hangups = new Hangups();
        var _ =
                hangups.thread.scheduleWithFixedDelay(
                        hangups::look, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        return hangups;
    }

    /**
 * The registration of a waiting request. Close it before responding.
 */
    public interface Watch extends AutoCloseable {
        /**
 * The socket is no longer polled when this returns.
 */
        @Override
        void close();
    }

    /**
 * Starts polling a connection whose request has been fully read.
 * @param gone called at most once, on the detector's thread; must not block
 */
    public Watch watch(ClientLine line, Runnable gone) {
        var waiter = new Waiter(line, gone);
        waiters.add(waiter);
        return waiter;
    }

    /**
 * Logs exceptions, since the scheduler would cancel the task silently.
 */
    private void look() {
        try {
            waiters.forEach(Waiter::look);
        } catch (RuntimeException bug) {
            LOG.error("disconnect detection stopped after an internal error", bug);
            throw bug;
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }

    private final class Waiter implements Watch {
        private final ClientLine line;
        private final Runnable gone;
        private boolean over;

        Waiter(ClientLine line, Runnable gone) {
            this.line = line;
            this.gone = gone;
        }

        void look() {
            synchronized (this) {
                if (over || !line.isGone()) {
                    return;
                }
                over = true;
            }
            waiters.remove(this);
            gone.run();
        }

        @Override
        public void close() {
            synchronized (this) {
                over = true;
            }
            waiters.remove(this);
        }
    }
}
