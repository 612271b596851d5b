package turtlelab.etcdctl.process;

/**
 * A scope in which Ctrl-C exits at once with status 0, for commands that run until interrupted. So
 * does SIGTERM, which Java cannot tell apart.
 */
public final class ExitZeroOnSignal implements AutoCloseable {

    private final Thread hook;

    public ExitZeroOnSignal() {
        hook = Thread.ofPlatform().name("ctrl-c").unstarted(() -> Runtime.getRuntime().halt(0));
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Restores the default handling of Ctrl-C. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) { // the JVM is already shutting down
            return;
        }
    }
}
