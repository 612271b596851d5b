package turtlelab.labctl.lab.preflight;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/** A check that local nodes can bind their addresses and ports. */
public record AddressCheck(LiveLab lab, LoopbackAddresses loopback) {

    /** Offered only for a new lab: an existing one ignores changes to its file. */
    private static final String ALTERNATIVE =
            "take a free seat (--seat N), or choose other addresses or ports in lab.yaml";

    /** Uses this machine's loopback addresses. */
    public AddressCheck(LiveLab lab) {
        this(lab, LoopbackAddresses.ofThisMachine());
    }

    /** The findings for these stopped nodes; remote nodes are skipped. */
    public List<Diagnostic> findings(List<NodeSpec> nodes) {
        var local = nodes.stream().filter(this::isLocal).toList();
        var lacking = loopback.missing(local.stream().map(this::address).toList());
        var findings = new ArrayList<Diagnostic>(loopback.problem(lacking).stream().toList());
        local.stream()
                .filter(node -> !lacking.contains(address(node)))
                .flatMap(this::checkPorts)
                .forEach(findings::add);
        return findings;
    }

    /** Whether the node's address is one of this machine's own. */
    public boolean isLocal(NodeSpec node) {
        return address(node).startsWith("127.");
    }

    private String address(NodeSpec node) {
        return lab.driver().location(node).address();
    }

    /** A port in use is no problem if another labctl has started the node meanwhile. */
    private Stream<Diagnostic> checkPorts(NodeSpec node) {
        var ports = lab.lab().ports();
        var alternative = lab.folder().isRecorded() ? "" : ALTERNATIVE;
        lab.faultDaemon().relayModeOf(node).of(ports).forEach(port -> awaitRelay(node, port));
        var backendPorts =
                lab.faultDaemon().relayMode().orElse(RelayMode.NONE).of(ports).stream()
                        .map(RelayMode::backendPort);
        return Stream.concat(Stream.of(ports.client(), ports.peer()), backendPorts)
                .map(port -> new PortCheck(node.name(), address(node), port).check(alternative))
                .filter(it -> !it.isProblem() || lab.process(node).isEmpty());
    }

    /** The relay releases a port shortly after its daemon has exited. */
    private void awaitRelay(NodeSpec node, int port) {
        try {
            Deadline.in(Duration.ofSeconds(5), lab.time())
                    .await(
                            Duration.ofMillis(20),
                            () ->
                                    LoopbackAddresses.canListen(address(node), port)
                                            || lab.process(node).isPresent());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
