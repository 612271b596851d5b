package turtlelab.common.base;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The wait between two reads of a state whose changes are signalled. A read may have failed, or have come before the
 * effects of a change, so it is also repeated without a signal, after pauses that grow quickly. Not thread-safe.
 */
public final class ChangeWaiter {
    /** The pause after which a state is read again, although all its changes should be signalled. */
    public static final Duration RESYNC_INTERVAL = Duration.ofMinutes(1);

    private static final int GROWTH = 4;

    private final ChangeSignal.Listener changes;
    private final Clock time;
    private Duration quiet = Duration.ZERO;

    public ChangeWaiter(ChangeSignal changes, Clock time) {
        this.changes = changes.listen();
        this.time = time;
    }

    /**
     * Returns when the next read is due.
     *
     * @param shortest limits the rate of reads while the state keeps changing
     * @param longest limits how long a change without a signal goes unnoticed
     */
    public void await(Duration shortest, Duration longest) throws InterruptedException {
        await(shortest, longest, longest, () -> false);
    }

    /** The same with a cheap test for changes that have no signal. It runs after each shortest pause. */
    public void await(Duration shortest, Duration longest, BooleanSupplier hasChanged) throws InterruptedException {
        await(shortest, longest, shortest, hasChanged);
    }

    private void await(Duration shortest, Duration longest, Duration testInterval, BooleanSupplier hasChanged)
            throws InterruptedException {
        long began = time.nanos();
        var timeout =
                Duration.ofNanos(Math.min(GROWTH * Math.max(quiet.toNanos(), shortest.toNanos()), longest.toNanos()));
        quiet = timeout;
        for (var rest = timeout; rest.isPositive(); rest = rest.minus(testInterval)) {
            if (changes.await(rest.compareTo(testInterval) < 0 ? rest : testInterval) || hasChanged.getAsBoolean()) {
                quiet = Duration.ZERO;
                break;
            }
        }
        var left = shortest.minus(time.since(began));
        if (left.isPositive()) {
            time.pause(left);
            var _ = changes.await(Duration.ZERO); // the coming read covers these changes too
        }
    }
}
