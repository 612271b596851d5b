package turtlelab.node.app.host;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.auto.Host;
import turtlelab.node.app.supervisor.Supervisor;

/**
 * A handler for repeated Ctrl-C and SIGTERM. On the first, the host leaves gracefully and its member is removed. On the second, it stops gracefully without waiting for the removal. On the third, or after a timeout, the process exits at once. A shutdown hook would see only the first, so the signals are handled directly. Each arrives on its own thread.
 */
final class Departure {
    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);

    /** As long as mgmt's third Ctrl-C took. */
    private static final Duration LONGEST = Duration.ofSeconds(15);

    private static final int FAILED = 1;

    private final Host host;
    private final Supervisor supervisor;
    private final AtomicInteger heard = new AtomicInteger();

    private Departure(Host host, Supervisor supervisor) {
        this.host = host;
        this.supervisor = supervisor;
    }

    /**
 * Installs the handler for this host. The only API for repeated signals causes a javac warning wherever it is referenced, so it is loaded by reflection.
 */
    static void onSignals(Host host, Supervisor supervisor) throws ReflectiveOperationException {
        var departure = new Departure(host, supervisor);
        var signal = Class.forName("sun.misc.Signal");
        var handler = Class.forName("sun.misc.SignalHandler");
        var hearing =
                Proxy.newProxyInstance(
                        Departure.class.getClassLoader(),
                        new Class<?>[] {handler},
                        (_, _, _) -> departure.hear());
        var handle = signal.getMethod("handle", signal, handler);
        for (var name : List.of("INT", "TERM")) {
            handle.invoke(null, signal.getConstructor(String.class).newInstance(name), hearing);
        }
    }

    /**
 * The proxy's target, called only for signals; always returns null.
 */
    private @Nullable Object hear() {
        switch (heard.incrementAndGet()) {
            case 1 -> leave();
            case 2 -> {
                LOG.warn("second signal: stopping without waiting for member removal");
                host.hurry();
            }
            default -> end("third signal");
        }
        return null;
    }

    private void leave() {
        LOG.info("leaving the cluster; a second signal skips member removal, a third exits at once");
        supervisor.stopping();
        host.depart();
        Thread.ofPlatform().daemon().name("auto-shutdown").start(this::awaitEnd);
    }

    private void awaitEnd() {
        try {
            if (!host.awaitEnd(LONGEST)) {
                end("shutdown timed out");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(String why) {
        LOG.warn("{}: exiting at once; acknowledged writes are on disk", why);
        Runtime.getRuntime().halt(FAILED);
    }
}
