package turtlelab.common.base;

import java.util.function.Supplier;

/** A scope in which Ctrl-C or SIGTERM runs an action before the JVM exits. */
public final class ShutdownHook implements AutoCloseable {
    private static final ScopedValue<Boolean> EMBEDDED = ScopedValue.newInstance();

    private final Thread thread;

    public ShutdownHook(Runnable action) {
        thread = Thread.ofPlatform().name("shutdown-hook").unstarted(action);
        if (!EMBEDDED.isBound()) {
            Runtime.getRuntime().addShutdownHook(thread);
        }
    }

    /** Runs a command inside a server. Its hooks do nothing, since a signal is for the server. */
    public static <T> T callEmbedded(Supplier<T> command) {
        return ScopedValue.where(EMBEDDED, true).call(command::get);
    }

    /** Exits at once with status 0, for commands that run until interrupted. */
    public static ShutdownHook exitingWithZero() {
        return new ShutdownHook(() -> Runtime.getRuntime().halt(0));
    }

    /** Whether the JVM has begun to exit, as it does on Ctrl-C or SIGTERM. */
    public static boolean isJvmExiting() {
        return !tryRemove(Thread.currentThread());
    }

    @Override
    public void close() {
        var _ = tryRemove(thread);
    }

    /** False once the hooks have started. A thread that is not a hook is left alone. */
    private static boolean tryRemove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }
}
