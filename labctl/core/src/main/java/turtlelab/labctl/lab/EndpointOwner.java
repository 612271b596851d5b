package turtlelab.labctl.lab;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import turtlelab.common.base.UrlAuthority;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.local.PortListener;

/**
 * Who answers at a node's client URL. Labs share their addresses, and with them their member and cluster IDs, so only
 * the process tells whether a response is this lab's.
 */
public sealed interface EndpointOwner {
    /** The node does not run, and nothing else answers. */
    record Nobody() implements EndpointOwner {}

    /** The process that labctl has started. */
    record Launched(NodeProcess daemon) implements EndpointOwner {}

    /** A process that the user has started on the node's data. It is the lab's, but labctl never signals it. */
    record StartedByHand(NodeProcess daemon) implements EndpointOwner {}

    /** Another program, or a node of another lab. It must get no request. */
    record Foreign(InetSocketAddress address) implements EndpointOwner {}

    /** The node's own process, whoever has started it. */
    default Optional<NodeProcess> process() {
        return switch (this) {
            case Launched(var daemon) -> Optional.of(daemon);
            case StartedByHand(var daemon) -> Optional.of(daemon);
            case Nobody _ -> Optional.empty();
            case Foreign _ -> Optional.empty();
        };
    }

    /** Finds the owner. It sends no request, and looks at sockets only if the node's address may be another's. */
    static EndpointOwner of(LiveLab lab, NodeSpec node) {
        var launched = lab.process(node);
        if (launched.isEmpty()) {
            return ofIdle(lab, node);
        }
        // Behind the relay, the port belongs to the fault daemon, and is free for others once that has died.
        boolean hasLostPort = lab.faultDaemon().relayModeOf(node) == RelayMode.ALL
                && lab.faultDaemon().hasDied();
        var taken = hasLostPort ? findOpenAddress(lab, node) : Optional.<InetSocketAddress>empty();
        // Another command may just have restarted the daemon, which has then opened the port.
        return taken.isPresent() && lab.faultDaemon().hasDied()
                ? new Foreign(taken.get())
                : new Launched(launched.get());
    }

    /** The same for a node of which the caller knows that labctl has not started it. */
    static EndpointOwner ofIdle(LiveLab lab, NodeSpec node) {
        var address = findOpenAddress(lab, node);
        if (address.isEmpty()) {
            return new Nobody();
        }
        var listener = PortListener.at(address.get());
        var meanwhile = lab.process(node);
        if (meanwhile.isPresent()) {
            return new Launched(meanwhile.get());
        }
        var onData = listener.flatMap(
                it -> it.processUsing(lab.placement(node).data().onHost()));
        if (onData.isPresent()) {
            return new StartedByHand(onData.get());
        }
        // The lab's relay keeps the port for a moment after the node has exited.
        boolean isRelay = listener.flatMap(
                        it -> it.processUsing(lab.faultDaemon().path()))
                .isPresent();
        return isRelay || !HostPorts.isOpen(address.get()) ? new Nobody() : new Foreign(address.get());
    }

    private static Optional<InetSocketAddress> findOpenAddress(LiveLab lab, NodeSpec node) {
        if (!lab.hasLocalFiles(node)) {
            return Optional.empty();
        }
        var url = UrlAuthority.of(URI.create(lab.endpoint(node)));
        if (!url.host().startsWith("127.")) {
            return Optional.empty();
        }
        return Optional.of(new InetSocketAddress(url.host(), url.port())).filter(HostPorts::isOpen);
    }
}
