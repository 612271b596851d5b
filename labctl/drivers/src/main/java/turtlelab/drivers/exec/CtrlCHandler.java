package turtlelab.drivers.exec;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.ShutdownHook;

/**
 * A Ctrl-C handler that is active until closed. It notifies the user, and the program exits with
 * code 130, immediately or after cleanup. A second Ctrl-C exits immediately. SIGTERM, which Java
 * cannot distinguish, does the same with exit code 143.
 */
public final class CtrlCHandler implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final CountDownLatch cleanedUp;
    private final ShutdownHook hook;

    private CtrlCHandler(CountDownLatch cleanedUp, Runnable action) {
        this.cleanedUp = cleanedUp;
        hook = new ShutdownHook(action);
    }

    /** On Ctrl-C, exits without waiting for the current work. */
    public static CtrlCHandler exitsImmediately(Runnable notice) {
        return new CtrlCHandler(new CountDownLatch(1), notice);
    }

    /** On Ctrl-C, interrupts the calling thread and exits once it has closed this handler. */
    public static CtrlCHandler interruptsThisThread(Runnable notice) {
        return interruptsThisThread(TIMEOUT, notice);
    }

    /** The same, for a cleanup that may need more than a minute. */
    public static CtrlCHandler interruptsThisThread(Duration timeout, Runnable notice) {
        var worker = Thread.currentThread();
        var cleanedUp = new CountDownLatch(1);
        return new CtrlCHandler(cleanedUp, () -> {
            SigintDisposition.restoreDefault();
            notice.run();
            worker.interrupt();
            await(cleanedUp, timeout);
        });
    }

    private static void await(CountDownLatch cleanedUp, Duration timeout) {
        try {
            cleanedUp.await(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Marks cleanup as complete and restores the default Ctrl-C behaviour. */
    @Override
    public void close() {
        cleanedUp.countDown();
        hook.close();
    }
}
