package turtlelab.node.base.concurrent;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import turtlelab.node.base.TimeSource;

/**
 * The time slice of one virtual thread that sends a large response. Java does not preempt virtual threads, and a fast
 * client never makes the sender wait. One such sender per CPU would block all HTTP requests and TLS handshakes.
 *
 * <p>{@link Thread#yield} is not enough, because the scheduler keeps to one of its queues until that is empty.
 */
public final class TimeSlice {
    private static final Duration LENGTH = Duration.ofMillis(40);
    private static final Duration PAUSE = Duration.ofMillis(1);

    /** A pause that lasts this long shows that other threads are queued for the CPU. */
    private static final Duration LATE = Duration.ofMillis(10);

    private static final int MAX_PAUSES = 50;

    private long end = TimeSource.SYSTEM.deadline(LENGTH);

    /**
     * Once the slice has expired, waits until the scheduler's queues have drained, and starts a new slice. A platform
     * thread never pauses, since the operating system preempts it.
     */
    public void pauseIfExpired() {
        if (!Thread.currentThread().isVirtual() || !TimeSource.SYSTEM.isPast(end)) {
            return;
        }
        for (int i = 0; i < MAX_PAUSES; i++) {
            long late = TimeSource.SYSTEM.deadline(LATE);
            // The first pause is longer, so that the senders that are already waiting come first.
            Uninterruptibles.sleepUninterruptibly(i == 0 ? PAUSE.multipliedBy(2) : PAUSE);
            if (!TimeSource.SYSTEM.isPast(late)) {
                break;
            }
        }
        end = TimeSource.SYSTEM.deadline(LENGTH);
    }
}
