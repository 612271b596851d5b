package turtlelab.drivers.docker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.drivers.api.NodeSpec;

/**
 * The way containers are hosted, which determines how they are reached and who owns their files.
 */
enum ContainerMode {
    /** This machine is on their network. */
    DIRECT,
    /** Podman without root: their network and their users are in namespaces of their own. */
    ROOTLESS,
    /** The same with Docker, which maps the user to root in the container. */
    ROOTLESS_DOCKER,
    /** In a virtual machine, as on a Mac and with Docker Desktop. */
    APART;

    private static final Pattern CLIENT_PORT =
            Pattern.compile("ETCD_LISTEN_CLIENT_URLS=\"?\\w+://[^:]+:([0-9]+)");

    /** Detects the mode of the containers that this program would create. */
    static ContainerMode of(ContainerCli cli) {
        var output = cli.run("info", "--format", "{{.Host.Security.Rootless}}");
        if (output.out().strip().equals("true")) {
            return ROOTLESS;
        }
        var docker = cli.run("info", "--format", "{{.OperatingSystem}} {{.SecurityOptions}}").out();
        if (docker.contains("name=rootless")) {
            return ROOTLESS_DOCKER;
        }
        return "Linux".equals(System.getProperty("os.name")) && !docker.contains("Docker Desktop")
                ? DIRECT
                : APART;
    }

    /** Where clients on this machine reach the node. */
    String address(NodeSpec node) {
        return this == DIRECT ? node.vm() : node.local();
    }

    /**
     * Whether a container can be created yet: the port to publish is in the node's configuration.
     */
    boolean canCreate(Path settings) {
        return this == DIRECT || Files.exists(settings);
    }

    /** The additional flags for {@code create}. */
    List<String> flags(NodeSpec node, Path settings) {
        return switch (this) {
            case DIRECT -> List.of();
            case APART -> List.of(publishFlag(node, settings));
            case ROOTLESS_DOCKER -> List.of(publishFlag(node, settings), "--user=0:0");
            case ROOTLESS -> List.of(publishFlag(node, settings), "--userns=keep-id");
        };
    }

    private static String publishFlag(NodeSpec node, Path settings) {
        try {
            var port = CLIENT_PORT.matcher(Files.readString(settings));
            return "--publish=%s:%s:%2$s"
                    .formatted(node.local(), port.find() ? port.group(1) : "2379");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
