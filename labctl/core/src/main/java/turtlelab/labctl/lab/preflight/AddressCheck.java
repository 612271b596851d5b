package turtlelab.labctl.lab.preflight;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.UrlAuthority;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/** A check that local nodes, and containers that publish ports, can bind them. */
public record AddressCheck(LiveLab lab, LoopbackAddresses loopback) {

    private static final String LOOPBACK = "127.";

    /** Offered only for a new lab: an existing one ignores changes to its file. */
    private static final String ALTERNATIVE =
            "take a free seat (--seat N), or choose other addresses or ports in lab.yaml";

    /** Uses this machine's loopback addresses. */
    public AddressCheck(LiveLab lab) {
        this(lab, LoopbackAddresses.ofThisMachine());
    }

    /** The findings for these stopped nodes; remote nodes are skipped. */
    public List<Diagnostic> findings(List<NodeSpec> nodes) {
        var local = nodes.stream().filter(this::usesLoopback).toList();
        var lacking =
                loopback.missing(local.stream().map(this::address).distinct().toList());
        var findings =
                new ArrayList<Diagnostic>(loopback.problem(lacking).stream().toList());
        local.stream()
                .filter(node -> !lacking.contains(address(node)))
                .flatMap(node -> isLocal(node) ? checkPorts(node) : checkPublishedPorts(node))
                .forEach(findings::add);
        return findings;
    }

    /** Whether the node's address is one of this machine's own. */
    public boolean isLocal(NodeSpec node) {
        return lab.driver().location(node).address().startsWith(LOOPBACK);
    }

    /** Whether the node listens on a loopback address of this machine, or publishes ports there. */
    public boolean usesLoopback(NodeSpec node) {
        return isLocal(node) || (lab.hasLocalFiles(node) && address(node).startsWith(LOOPBACK));
    }

    private String address(NodeSpec node) {
        return isLocal(node)
                ? lab.placement(node).peer().host()
                : published(node, lab.spec().portsOf(node).client()).getHost();
    }

    private URI published(NodeSpec node, int port) {
        return URI.create(lab.spec().url(lab.driver().endpoint(node, port)));
    }

    private Stream<Diagnostic> checkPublishedPorts(NodeSpec node) {
        var ports = lab.spec().portsOf(node);
        var published = Stream.of(ports.client(), ports.peer())
                .map(it -> new UrlAuthority(address(node), published(node, it).getPort()))
                .toList();
        published.forEach(port -> awaitRelease(node, port));
        return check(node, published.stream(), "");
    }

    private Stream<Diagnostic> checkPorts(NodeSpec node) {
        var ports = lab.placement(node);
        var alternative = lab.folder().isRecorded() ? "" : ALTERNATIVE;
        lab.faultDaemon().relayModeOf(node).of(ports).forEach(port -> awaitRelease(node, port));
        var backendPorts = lab.faultDaemon().relayMode().orElse(RelayMode.NONE).of(ports).stream()
                .map(RelayMode::backend);
        return check(node, Stream.concat(Stream.of(ports.client(), ports.peer()), backendPorts), alternative);
    }

    /** A port in use is no problem if another labctl has started the node meanwhile. */
    private Stream<Diagnostic> check(NodeSpec node, Stream<UrlAuthority> ports, String alternative) {
        return ports.map(port -> new PortCheck(node.name(), port.host(), port.port(), lab.time()).check(alternative))
                .filter(it -> !it.isProblem() || lab.process(node).isEmpty());
    }

    /** The relay or the container runtime releases a port shortly after the daemon has exited. */
    private void awaitRelease(NodeSpec node, UrlAuthority port) {
        try {
            Deadline.in(Duration.ofSeconds(5), lab.time())
                    .await(
                            Duration.ofMillis(20),
                            () -> HostPorts.canListen(port.host(), port.port())
                                    || lab.process(node).isPresent());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
