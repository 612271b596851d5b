package turtlelab.drivers.exec;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A Ctrl-C handler that is active until closed. It notifies the user, and the program exits with code 130, immediately or after cleanup. A second Ctrl-C exits immediately. SIGTERM, which Java cannot distinguish, does the same with exit code 143.
 */
public final class CtrlC implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final CountDownLatch inOrder;
    private final Thread hook;

    private CtrlC(CountDownLatch inOrder, Runnable then) {
        this.inOrder = inOrder;
        hook = Thread.ofPlatform().name("ctrl-c").unstarted(then);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
 * On Ctrl-C, exits without waiting for the current work.
 */
    public static CtrlC endsAtOnce(Runnable told) {
        return new CtrlC(new CountDownLatch(1), told);
    }

    /**
 * On Ctrl-C, interrupts the calling thread and exits once it has closed this handler.
 */
    public static CtrlC interruptsThisThread(Runnable told) {
        var worker = Thread.currentThread();
        var inOrder = new CountDownLatch(1);
        return new CtrlC(
                inOrder,
                () -> {
                    Interrupts.endThisProcess();
                    told.run();
                    worker.interrupt();
                    await(inOrder);
                });
    }

    private static void await(CountDownLatch inOrder) {
        try {
            inOrder.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
 * Marks cleanup as complete and restores the default Ctrl-C behaviour.
 */
    @Override
    public void close() {
        inOrder.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) { // shutdown is already in progress
            return;
        }
    }
}
