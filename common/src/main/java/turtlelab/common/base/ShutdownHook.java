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

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException _) { // the action is already running
            return;
        }
    }
}
