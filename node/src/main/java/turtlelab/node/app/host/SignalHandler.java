package turtlelab.node.app.host;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.auto.AutoClusterHost;
import turtlelab.node.app.systemd.SystemdNotifier;

/**
 * A handler for repeated Ctrl-C and SIGTERM. On the first, the host leaves gracefully and its
 * member is removed. On the second, it stops gracefully without waiting for the removal. On the
 * third, or after a timeout, the process exits at once. A shutdown hook would see only the first,
 * so the signals are handled directly. Each arrives on its own thread.
 */
final class SignalHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SignalHandler.class);

    /** As long as mgmt's third Ctrl-C took. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

    private static final int EXIT_FAILURE = 1;

    private final AutoClusterHost host;
    private final SystemdNotifier notifier;
    private final AtomicInteger signals = new AtomicInteger();

    private SignalHandler(AutoClusterHost host, SystemdNotifier notifier) {
        this.host = host;
        this.notifier = notifier;
    }

    /**
     * Installs the handler for this host. The only API for repeated signals causes a javac warning
     * wherever it is referenced, so it is loaded by reflection.
     */
    static void install(AutoClusterHost host, SystemdNotifier notifier) throws ReflectiveOperationException {
        var instance = new SignalHandler(host, notifier);
        var signal = Class.forName("sun.misc.Signal");
        var handler = Class.forName("sun.misc.SignalHandler");
        var proxy = Proxy.newProxyInstance(
                SignalHandler.class.getClassLoader(), new Class<?>[] {handler}, (_, _, _) -> instance.onSignal());
        var handle = signal.getMethod("handle", signal, handler);
        for (var name : List.of("INT", "TERM")) {
            handle.invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
        }
    }

    /** The proxy's target, called only for signals; always returns null. */
    private @Nullable Object onSignal() {
        switch (signals.incrementAndGet()) {
            case 1 -> leave();
            case 2 -> {
                LOG.warn("second signal: stopping without waiting for member removal");
                host.skipRemoval();
            }
            default -> halt("third signal");
        }
        return null;
    }

    private void leave() {
        LOG.info("leaving the cluster; a second signal skips member removal, a third exits at once");
        notifier.stopping();
        host.requestStop();
        Thread.ofPlatform().daemon().name("auto-shutdown").start(this::awaitStop);
    }

    private void awaitStop() {
        try {
            if (!host.awaitStop(SHUTDOWN_TIMEOUT)) {
                halt("shutdown timed out");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void halt(String why) {
        LOG.warn("{}: exiting at once; acknowledged writes are on disk", why);
        Runtime.getRuntime().halt(EXIT_FAILURE);
    }
}
