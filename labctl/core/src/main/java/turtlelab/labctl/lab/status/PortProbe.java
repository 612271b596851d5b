package turtlelab.labctl.lab.status;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.base.UrlAuthority;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/** A probe of whether a node's ports accept TCP connections from this host. */
public record PortProbe(LiveLab lab, NodeSpec node) {

    /** The addresses of a running node that refuse or drop connections, those behind the relay included. */
    public List<String> findClosed() {
        return addresses().stream()
                .filter(it -> !HostPorts.isOpen(reach(it)))
                .map(UrlAuthority::hostPort)
                .toList();
    }

    /** The addresses that would be closed even if the node listened on them, as behind a firewall. */
    public List<String> findBlocked() {
        if (lab.driver() instanceof LocalDriver) {
            return addresses().stream()
                    .filter(it -> isBlocked(reach(it)))
                    .map(UrlAuthority::hostPort)
                    .toList();
        }
        // Nothing can listen there in the node's place, so only a node with one open port tells anything.
        var closed = findClosed();
        return closed.size() < addresses().size()
                        && lab.client(node).status().toOptional().isPresent()
                ? closed
                : List.of();
    }

    private static boolean isBlocked(InetSocketAddress address) {
        if (HostPorts.isOpen(address)) {
            return false;
        }
        try (var listener = new ServerSocket()) {
            listener.setReuseAddress(true);
            listener.bind(address);
            return !HostPorts.isOpen(address);
        } catch (IOException _) { // something listens there already
            return !HostPorts.isOpen(address);
        }
    }

    private List<UrlAuthority> addresses() {
        var placement = lab.placement(node);
        var addresses = new ArrayList<>(List.of(placement.client(), placement.peer()));
        lab.faultDaemon().relayModeOf(node).of(placement).forEach(it -> addresses.add(RelayMode.backend(it)));
        return addresses;
    }

    private InetSocketAddress reach(UrlAuthority address) {
        var url = UrlAuthority.of(URI.create(lab.endpoint(node, address)));
        return new InetSocketAddress(url.host(), url.port());
    }
}
