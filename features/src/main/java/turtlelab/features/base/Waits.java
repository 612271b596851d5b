package turtlelab.features.base;

import java.time.Duration;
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
            return Deadline.in(limit, Clock.SYSTEM).await(POLL_INTERVAL, condition);
        } catch (InterruptedException _) {
            throw cancelled();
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
