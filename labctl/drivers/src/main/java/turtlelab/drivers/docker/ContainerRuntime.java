package turtlelab.drivers.docker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;

/**
 * The docker or podman runtime of a lab, and the lab's name in it. Containers and their network
 * have that name as a label, so they are found even if labctl was killed right after creating them.
 *
 * @param context the user and the connection settings that the CLI uses
 * @param ports empty if the host reaches the containers directly, and in labs of earlier releases,
 *     which publish the client port unchanged on each node's {@code local} address
 */
record ContainerRuntime(
        ContainerCli cli, String lab, String context, ContainerMode mode, Optional<PublishedPorts> ports) {

    private static final String LABEL = "turtlelab";
    private static final String SOURCE = "{{range .Mounts}}{{.Source}}{{end}}";

    /** Variables that point docker or podman at another host or user. */
    private static final List<String> CONTEXT_VARIABLES =
            List.of("DOCKER_HOST", "DOCKER_CONTEXT", "CONTAINER_HOST", "CONTAINER_CONNECTION");

    /** The runtime that a new lab of this name would use. */
    static ContainerRuntime of(Map<String, String> environment, String lab) {
        var cli = ContainerCli.require(environment);
        return new ContainerRuntime(cli, lab, context(environment), ContainerMode.of(cli), Optional.empty());
    }

    /** The runtime of a new lab, with ports for these nodes if it has to publish them. */
    ContainerRuntime withFreePorts(List<NodeSpec> nodes) {
        return mode == ContainerMode.DIRECT ? this : with(PublishedPorts.freeFor(nodes));
    }

    /** Takes over the lab's peer port, which is unknown until a node has this settings file. */
    ContainerRuntime withPeerPortOf(Path settings) {
        if (ports.isEmpty() || !Files.exists(settings)) {
            return this;
        }
        return with(new PublishedPorts(
                ports.get().base(), ListenPorts.read(settings).peer()));
    }

    private ContainerRuntime with(PublishedPorts published) {
        return new ContainerRuntime(cli, lab, context, mode, Optional.of(published));
    }

    /**
     * Parses a lab's resource file.
     *
     * @return empty if nothing was created
     * @throws MachineLostException if the program that created the containers is missing
     */
    static Optional<ContainerRuntime> parse(List<String> lines, Map<String, String> environment) {
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        var cli = ContainerCli.locate(lines.get(1), environment);
        var mode = lines.size() > 3 ? ContainerMode.valueOf(lines.get(3)) : ContainerMode.DIRECT;
        var ports = lines.stream().skip(4).findFirst().map(PublishedPorts::parse);
        return Optional.of(new ContainerRuntime(cli, lines.get(0), lines.get(2), mode, ports));
    }

    /** The lines of the lab's resource file. */
    List<String> lines() {
        return Stream.concat(
                        Stream.of(lab, cli.program(), context, mode.name()), ports.map(PublishedPorts::line).stream())
                .toList();
    }

    /** {@code HOST:PORT} at which this machine reaches that port of the node. */
    String endpoint(NodeSpec node, int port) {
        var address = mode == ContainerMode.DIRECT ? node.vm() : node.local();
        return ports.map(it -> it.endpoint(node, port)).orElse(address + ":" + port);
    }

    /** The flags for {@code create} that publish the ports of this settings file. */
    List<String> publishFlags(NodeSpec node, Path settings) {
        if (mode == ContainerMode.DIRECT) {
            return List.of();
        }
        var inside = ListenPorts.read(settings);
        var published = ports.isPresent() ? List.of(inside.client(), inside.peer()) : List.of(inside.client());
        return published.stream()
                .map(port -> "--publish=" + endpoint(node, port) + ":" + port)
                .toList();
    }

    private static String context(Map<String, String> environment) {
        var variables = CONTEXT_VARIABLES.stream().filter(environment::containsKey);
        return Stream.concat(
                        Stream.of("user " + System.getProperty("user.name")),
                        variables.map(name -> name + "=" + environment.get(name)))
                .collect(Collectors.joining(", "));
    }

    /** The node's container, unique on this machine. */
    String container(NodeSpec node) {
        return lab + "-" + node.name();
    }

    String label() {
        return LABEL + "=" + lab;
    }

    /** Whether the node has its container. */
    boolean has(NodeSpec node) {
        return cli.inspect("container", container(node), "{{.Name}}").isPresent();
    }

    /** Whether the node has a container that mounts this directory. */
    boolean hasMount(NodeSpec node, Path home) {
        return cli.inspect("container", container(node), SOURCE)
                .filter(it -> it.endsWith(home.toString())) // macOS prefixes the path
                .isPresent();
    }

    /**
     * Removes these nodes' containers, and the network after the last one.
     *
     * @return whether nothing of the lab is left
     * @throws MachineLostException if the remaining containers cannot be listed
     */
    boolean remove(List<NodeSpec> nodes, Map<String, String> environment) {
        var existing = list("ps", "--all", "{{.Names}}");
        var networks = list("network", "ls", "{{.Name}}");
        if (existing.isEmpty() && networks.isEmpty() && !context.equals(context(environment))) {
            throw new MachineLostException(("%s shows nothing of this lab to %s, but it was created by %s:"
                            + " take it down with the same user and settings")
                    .formatted(cli.program(), context(environment), context));
        }
        var ours =
                nodes.stream().map(this::container).filter(existing::contains).toList();
        ours.forEach(it -> cli.expect(List.of("rm", "--force", "--volumes", it)));
        if (ours.size() < existing.size()) {
            return false;
        }
        networks.forEach(it -> cli.expect(List.of("network", "rm", it)));
        return true;
    }

    private List<String> list(String command, String argument, String format) {
        var args = List.of(command, argument, "--filter", "label=" + label(), "--format", format);
        return cli.query(args).lines().toList();
    }
}
