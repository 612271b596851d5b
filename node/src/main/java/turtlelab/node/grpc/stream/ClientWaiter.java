package turtlelab.node.grpc.stream;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The wait of a stream's own thread for its client to read. The stream's listener wakes and closes it. */
public final class ClientWaiter {
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

    private final Semaphore woken = new Semaphore(0);
    private volatile boolean closed;

    public void wake() {
        woken.release();
    }

    /** Makes this wait and all later ones throw, because the call has ended. */
    public void close() {
        closed = true;
        woken.release();
    }

    public void checkOpen() throws ClosedChannelException {
        if (closed) {
            throw new ClosedChannelException();
        }
    }

    /** Waits for a condition of the send buffer. Returns false if the client reads nothing within the timeout. */
    public boolean await(BooleanSupplier condition, Duration timeout) throws ClosedChannelException {
        while (!closed && !condition.getAsBoolean()) {
            if (!Uninterruptibles.tryAcquireUninterruptibly(woken, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
            woken.drainPermits();
        }
        checkOpen();
        return true;
    }

    /** Waits for as long as the client stays connected, so the caller must not hold anything that others need. */
    public void await(BooleanSupplier condition) throws ClosedChannelException {
        while (!await(condition, RECHECK_INTERVAL)) {
            checkOpen();
        }
    }
}
