package turtlelab.drivers.docker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;

/**
 * The docker or podman runtime of a lab, and the lab's name in it. Containers and their network have that name as a label, so they are found even if labctl was killed right after creating them.
 * @param view the user and the connection settings that the CLI uses
 */
record Yard(Containers containers, String lab, String view, Hosting hosting) {

    private static final String LABEL = "turtlelab";
    private static final String SOURCE = "{{range .Mounts}}{{.Source}}{{end}}";

    /**
 * Variables that point docker or podman at another host or user.
 */
    private static final List<String> ELSEWHERE =
            List.of("DOCKER_HOST", "DOCKER_CONTEXT", "CONTAINER_HOST", "CONTAINER_CONNECTION");

    /**
 * The runtime that a new lab of this name would use.
 */
    static Yard of(Map<String, String> environment, String lab) {
        var containers = Containers.in(environment);
        return new Yard(containers, lab, view(environment), Hosting.of(containers));
    }

    /**
 * Parses a lab's resource file.
 * @return empty if nothing was created
 * @throws MachineLost if the program that created the containers is missing
 */
    static Optional<Yard> parse(List<String> register, Map<String, String> environment) {
        if (register.isEmpty()) {
            return Optional.empty();
        }
        var containers = Containers.again(register.get(1), environment);
        var hosting = register.size() > 3 ? Hosting.valueOf(register.get(3)) : Hosting.DIRECT;
        return Optional.of(new Yard(containers, register.get(0), register.get(2), hosting));
    }

    /**
 * The lines of the lab's resource file.
 */
    List<String> lines() {
        return List.of(lab, containers.program(), view, hosting.name());
    }

    private static String view(Map<String, String> environment) {
        var led = ELSEWHERE.stream().filter(environment::containsKey);
        return Stream.concat(
                        Stream.of("user " + System.getProperty("user.name")),
                        led.map(name -> name + "=" + environment.get(name)))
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
        return containers.look("container", container(node), "{{.Name}}").isPresent();
    }

    /**
 * Whether the node has a container that mounts this directory.
 */
    boolean hasAt(NodeSpec node, Path home) {
        return containers
                .look("container", container(node), SOURCE)
                .filter(it -> it.endsWith(home.toString())) // macOS prefixes the path
                .isPresent();
    }

    /**
 * Removes these nodes' containers, and the network after the last one.
 * @return whether nothing of the lab is left
 * @throws MachineLost if the remaining containers cannot be listed
 */
    boolean remove(List<NodeSpec> nodes, Map<String, String> environment) {
        var there = all("ps", "--all", "{{.Names}}");
        var networks = all("network", "ls", "{{.Name}}");
        if (there.isEmpty() && networks.isEmpty() && !view.equals(view(environment))) {
            throw new MachineLost(
                    ("%s shows nothing of this lab to %s, but it was created by %s: take it down with the same user and settings")
                            .formatted(containers.program(), view(environment), view));
        }
        var ours = nodes.stream().map(this::container).filter(there::contains).toList();
        ours.forEach(it -> containers.expect(List.of("rm", "--force", "--volumes", it)));
        if (ours.size() < there.size()) {
            return false;
        }
        networks.forEach(it -> containers.expect(List.of("network", "rm", it)));
        return true;
    }

    private List<String> all(String verb, String how, String format) {
        var words = List.of(verb, how, "--filter", "label=" + label(), "--format", format);
        return containers.ask(words).lines().toList();
    }
}
