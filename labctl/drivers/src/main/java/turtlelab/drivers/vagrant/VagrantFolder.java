package turtlelab.drivers.vagrant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.common.base.Json;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;

/**
 * The folder {@code .vagrant}: what Vagrant and our Vagrantfile record about machines. Reading it
 * takes no time, while any call of {@code vagrant} takes seconds.
 *
 * @param project the folder of the Vagrantfile
 */
public record VagrantFolder(Path project) {

    static final String SSH_CONFIG = "ssh-config";

    /** Our Vagrantfile leaves these files in the folder of a user's own machine, and after a snapshot's restore. */
    private static final String NOT_A_NODE = "not-a-node";

    private static final String RESTORED = "restored";

    /** Whether our Vagrantfile has machines here. Those of any other are not ours to touch. */
    public boolean hasLab() {
        return machines().stream()
                .anyMatch(it -> Files.exists(variablesFile()) || Files.exists(it.resolve(SSH_CONFIG)));
    }

    /** Whether our Vagrantfile had machines here, and all are gone. */
    public boolean hasEnded() {
        return read(variablesFile()).filter(it -> !it.containsKey("creating")).isPresent()
                && machines().isEmpty();
    }

    /** Deletes what the Vagrantfile remembers of a lab that has ended. */
    public void forgetLab() {
        FileTree.remove(variablesFile());
    }

    /** Whether the Vagrantfile is ours, which records how each running machine is reached. */
    boolean recordsAccess() {
        return Files.exists(variablesFile());
    }

    /** The first three numbers of the existing machines' addresses. */
    public Optional<String> network() {
        return variables().map(it -> it.getOrDefault("prefix", it.getOrDefault("LAB_NET", "10.0.0")));
    }

    /** How far the forwarded ports lie above those of a host's first lab. */
    int portOffset() {
        return variables()
                .map(it -> it.get("port_offset"))
                .map(Integer::parseInt)
                .orElse(0);
    }

    /** The variables, such as {@code TURTLES}, that the existing machines were created with. */
    public Optional<Map<String, String>> variables() {
        return hasLab() ? read(variablesFile()) : Optional.empty();
    }

    /** The provider of the existing machines. */
    public Optional<String> provider() {
        return machines().stream().findFirst().map(it -> String.valueOf(it.getFileName()));
    }

    /** {@code HOST:PORT} at which this host reaches a port of a VirtualBox machine. */
    Optional<String> endpoint(NodeSpec node, int port) {
        return machine(node).flatMap(it -> read(it.resolve("endpoints.json"))).map(it -> it.get(String.valueOf(port)));
    }

    /** The folder of this node's machine, while that exists. */
    Optional<Path> machine(NodeSpec node) {
        return machines().stream()
                .filter(it -> it.resolveSibling("").endsWith(node.name()))
                .findFirst();
    }

    /** The nodes' folders {@code NAME/PROVIDER}; that of a destroyed machine has no {@code id}. */
    List<Path> machines() {
        try (var folders = Files.walk(project.resolve(".vagrant/machines"), 2)) {
            return folders.filter(it -> Files.isRegularFile(it.resolve("id")) && !Files.exists(it.resolve(NOT_A_NODE)))
                    .toList();
        } catch (IOException _) { // there is no such folder
            return List.of();
        }
    }

    boolean isRestored(NodeSpec node) {
        return machine(node).filter(it -> Files.exists(it.resolve(RESTORED))).isPresent();
    }

    void forgetRestore(NodeSpec node) {
        machine(node).ifPresent(it -> FileTree.remove(it.resolve(RESTORED)));
    }

    /** The UUID of this node's machine, if libvirt runs it. */
    Optional<String> libvirtDomain(NodeSpec node) {
        var machine = machine(node).filter(it -> it.endsWith("libvirt"));
        try {
            return machine.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Files.readString(machine.get().resolve("id")).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path variablesFile() {
        return project.resolve(".vagrant/turtlelab.json");
    }

    private static Optional<Map<String, String>> read(Path file) {
        try {
            return Optional.of(Json.read(Files.readString(file))
                    .propertyStream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, it -> it.getValue().asText())));
        } catch (IOException _) { // an older Vagrantfile did not write it
            return Optional.empty();
        }
    }
}
