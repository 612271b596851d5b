package turtlelab.features.base;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;

/** Blocking operations for Screenplay's tasks and questions, which cannot declare an interrupt. */
public final class Waits {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private Waits() {}

    /** An action that can be interrupted. */
    public interface Blocking {
        void run() throws InterruptedException;
    }

    /** Runs the action; an interrupt ends the scenario. */
    public static void run(Blocking action) {
        try {
            action.run();
        } catch (InterruptedException _) {
            throw cancelled();
        }
    }

    /** Polls the condition, and returns whether it became true in time. */
    public static boolean until(Duration limit, BooleanSupplier condition) {
        try {
            var interval = Collections.min(List.of(POLL_INTERVAL, limit.dividedBy(20)));
            return Deadline.in(limit, Clock.SYSTEM).await(interval, condition);
        } catch (InterruptedException _) {
            throw cancelled();
        }
    }

    /**
     * Runs a check, which also fails if it succeeds too late. A limit of zero means one attempt.
     */
    public static void inTime(Duration limit, Runnable check) {
        long start = Clock.SYSTEM.nanos();
        check.run();
        var took = Clock.SYSTEM.since(start);
        if (!limit.isZero() && took.compareTo(limit) > 0) {
            throw new AssertionError(String.format(
                    Locale.ROOT,
                    "it was true only after %.3f s; the limit is %.3f s",
                    took.toMillis() / 1e3,
                    limit.toMillis() / 1e3));
        }
    }

    private static CancellationException cancelled() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted");
    }

    /** A result that takes waiting for. */
    public interface Result<T> {
        T get() throws InterruptedException;
    }

    /** The same for an action with a result. */
    public static <T> T get(Result<T> action) {
        var result = new AtomicReference<T>();
        run(() -> result.set(action.get()));
        return Objects.requireNonNull(result.get());
    }
}
