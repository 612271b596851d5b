package turtlelab.labctl.lab;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.setting.LabSettings;

/**
 * The desired configuration of a lab: nodes, driver and engine. It is validated on creation and
 * holds no runtime state.
 *
 * @param heap Java heap of each turtled, such as {@code 256m}
 * @param box the image for virtual machines
 * @param tls whether all ports require mutual TLS with the lab's CA
 * @param binaries the etcd programs by node name, or by {@link #ALL_NODES}
 */
public record LabSpec(
        String driver,
        Engine engine,
        String token,
        String heap,
        Ports ports,
        BoxSource box,
        List<NodeSpec> nodes,
        LabSettings settings,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean tls,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> binaries) {

    static final String ALL_NODES = "*";

    private static final Pattern HEAP = Pattern.compile("[1-9][0-9]*[kKmMgG]");

    public LabSpec {
        nodes = List.copyOf(nodes);
        binaries = Map.copyOf(binaries);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("nodes: a lab has at least one node");
        }
        if (!HEAP.matcher(heap).matches()) {
            throw new IllegalArgumentException("heap: '%s' is not a size such as 256m or 1g".formatted(heap));
        }
        if (token.isBlank()) {
            throw new IllegalArgumentException("token: must not be empty");
        }
        checkDistinct("name", nodes.stream().map(NodeSpec::name).toList());
        checkDistinct("local address", nodes.stream().map(NodeSpec::local).toList());
        checkDistinct("vm address", nodes.stream().map(NodeSpec::vm).toList());
        nodes.forEach(node -> settings.check(node.name()));
    }

    /** Creates a lab with default settings. */
    public LabSpec(
            String driver, Engine engine, String token, String heap, Ports ports, String box, List<NodeSpec> nodes) {
        this(driver, engine, token, heap, ports, BoxSource.named(box), nodes, LabSettings.NONE, false, Map.of());
    }

    private static void checkDistinct(String what, List<String> values) {
        var seen = new HashSet<String>();
        for (var value : values) {
            if (!seen.add(value)) {
                throw new IllegalArgumentException("nodes: two nodes have the %s '%s'".formatted(what, value));
            }
        }
    }

    /**
     * The node of this name.
     *
     * @throws LabException when there is none
     */
    public NodeSpec node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        LabException.invalid("this lab has no node '%s'; its nodes are %s".formatted(name, names())));
    }

    /** The ports of one node. They differ from the lab's only if the node shares 127.0.0.1 with the others. */
    public Ports portsOf(NodeSpec node) {
        return node.sharesAddress() && driver.equals(LocalDriver.NAME)
                ? new Ports(node.sharedPort(), node.sharedPort() + 1)
                : ports;
    }

    public List<String> nodeNames() {
        return nodes.stream().map(NodeSpec::name).toList();
    }

    /** The node names, separated by commas. */
    public String names() {
        return String.join(", ", nodeNames());
    }

    public LabSpec withDriver(String other) {
        return new LabSpec(other, engine, token, heap, ports, box, nodes, settings, tls, binaries);
    }

    public LabSpec withEngine(Engine other) {
        return new LabSpec(driver, other, token, heap, ports, box, nodes, settings, tls, binaries);
    }

    public LabSpec withNodes(List<NodeSpec> others) {
        return new LabSpec(driver, engine, token, heap, ports, box, others, settings, tls, binaries);
    }

    /** The same lab without this node, whose settings and program must not pass to a later node of its name. */
    public LabSpec without(NodeSpec node) {
        var others = new ArrayList<>(nodes);
        others.remove(node);
        var programs = new HashMap<>(binaries);
        programs.remove(node.name());
        return new LabSpec(
                driver, engine, token, heap, ports, box, others, settings.without(node.name()), tls, programs);
    }

    public LabSpec withHeap(String other) {
        return new LabSpec(driver, engine, token, other, ports, box, nodes, settings, tls, binaries);
    }

    /** The etcd program that was chosen for a node. */
    public Optional<String> binary(NodeSpec node) {
        return Optional.ofNullable(binaries.getOrDefault(node.name(), binaries.get(ALL_NODES)));
    }

    /** The same lab with another etcd on these nodes. Once all have it, so do future ones. */
    public LabSpec withBinary(List<NodeSpec> some, String binary) {
        var chosen = new HashMap<>(binaries);
        some.forEach(it -> chosen.put(it.name(), binary));
        boolean isUniform = nodes.stream().allMatch(it -> binary.equals(chosen.get(it.name())));
        return new LabSpec(
                driver,
                engine,
                token,
                heap,
                ports,
                box,
                nodes,
                settings,
                tls,
                isUniform ? Map.of(ALL_NODES, binary) : chosen);
    }

    public LabSpec withTls(boolean other) {
        return new LabSpec(driver, engine, token, heap, ports, box, nodes, settings, other, binaries);
    }

    /** The URL for a node's {@code HOST:PORT}, with the lab's scheme. */
    public String url(String hostPort) {
        return (tls ? "https://" : "http://") + hostPort;
    }

    public LabSpec withSettings(LabSettings others) {
        return new LabSpec(driver, engine, token, heap, ports, box, nodes, others, tls, binaries);
    }

    /** The same lab with its machines on another network, such as {@code 192.168.56}. */
    public LabSpec onNetwork(String prefix) {
        return withNodes(nodes.stream()
                .map(it -> new NodeSpec(it.name(), it.local(), moved(prefix, it.vm()), it.sharedPort()))
                .toList());
    }

    /** The same lab with its processes on other loopback addresses. */
    LabSpec onLoopback(String prefix) {
        return withNodes(nodes.stream()
                .map(it -> new NodeSpec(it.name(), moved(prefix, it.local()), it.vm()))
                .toList());
    }

    private static String moved(String prefix, String address) {
        return prefix + address.substring(address.lastIndexOf('.'));
    }

    /** The same lab with this many nodes, truncated or extended at the end. */
    public LabSpec withNodes(int count) {
        var wanted = new ArrayList<>(nodes.subList(0, Math.min(count, nodes.size())));
        while (wanted.size() < count) {
            wanted.add(NodeNumbering.next(wanted));
        }
        return withNodes(wanted);
    }
}
