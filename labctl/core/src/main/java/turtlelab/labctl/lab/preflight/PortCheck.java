package turtlelab.labctl.lab.preflight;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.local.PortListener;

/**
 * A check that a port can be bound on an address.
 *
 * @param owner the name of the future listener
 */
public record PortCheck(String owner, String address, int port, Clock time) {
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /**
     * Reports whether the port is free, or which process holds it.
     *
     * @param alternative an alternative to stopping that process; may be empty
     */
    public Diagnostic check(String alternative) {
        var what = "%s: %s:%d".formatted(owner, address, port);
        if (HostPorts.canListen(address, port)) {
            return Diagnostic.ok(what + " is free");
        }
        var listener = PortListener.at(new InetSocketAddress(address, port));
        if (awaitRelease(listener)) {
            return Diagnostic.ok(what + " is free");
        }
        var holder = listener.map(PortHolder::of);
        if (listener.filter(PortListener::isWildcard).isPresent()) { // no other address or seat would help
            return Diagnostic.problem(
                    "%s is held by %s, which listens on all addresses"
                            .formatted(what, holder.orElseThrow().name()),
                    holder.orElseThrow().fix() + (alternative.isEmpty() ? "" : ", or choose another port"));
        }
        var fixes = Stream.concat(holder.map(PortHolder::fix).stream(), Stream.of(alternative));
        return Diagnostic.problem(
                what + holder.map(it -> " is held by " + it.name()).orElse(" cannot be used"),
                fixes.filter(it -> !it.isEmpty()).collect(Collectors.joining(", or ")));
    }

    /**
     * A probe of the port holds it too, also one of another labctl. Its socket even outlives the probe if another
     * thread starts a process meanwhile, because a child has all of its parent's descriptors at first.
     */
    private boolean awaitRelease(Optional<PortListener> listener) {
        var timeout = listener.filter(PortListener::mayBeInherited).isPresent() ? RELEASE_TIMEOUT : Duration.ZERO;
        try {
            return Deadline.in(timeout, time).await(POLL_INTERVAL, () -> HostPorts.canListen(address, port));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
