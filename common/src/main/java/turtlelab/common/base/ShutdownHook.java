package turtlelab.common.base;

/** A scope in which Ctrl-C or SIGTERM runs an action before the JVM exits. */
public final class ShutdownHook implements AutoCloseable {
    private final Thread thread;

    public ShutdownHook(Runnable action) {
        thread = Thread.ofPlatform().name("shutdown-hook").unstarted(action);
        Runtime.getRuntime().addShutdownHook(thread);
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
