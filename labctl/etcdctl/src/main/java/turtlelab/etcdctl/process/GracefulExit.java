package turtlelab.etcdctl.process;

import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.ShutdownHook;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.flag.CtlException;

/**
 * A shutdown hook that interrupts a command on Ctrl-C or SIGTERM, lets it release what it holds,
 * and exits with the command's code instead of the signal's.
 */
public final class GracefulExit {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Thread worker = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isSignalled;
    private volatile int exitCode = 1;

    private GracefulExit() {}

    /** An interruptible command. */
    public interface Body {
        void run() throws GrpcCallException, InterruptedException;
    }

    /** Runs a command that stops gracefully when interrupted. */
    public static void run(PrintStream err, Body body) throws GrpcCallException, InterruptedException {
        var end = new GracefulExit();
        try (var _ = new ShutdownHook(end::interrupt)) {
            body.run();
            end.finish(0);
        } catch (CtlException e) {
            if (end.isSignalled) {
                err.println(e.text());
            }
            end.finish(e.exitCode());
            throw e;
        }
    }

    private void finish(int code) {
        exitCode = code;
        ended.countDown();
    }

    private void interrupt() {
        isSignalled = true;
        worker.interrupt();
        try {
            ended.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(exitCode);
    }
}
