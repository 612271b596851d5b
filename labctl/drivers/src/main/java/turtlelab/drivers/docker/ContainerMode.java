package turtlelab.drivers.docker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import turtlelab.common.host.HostSystem;

/**
 * The way containers are hosted, which determines how they are reached and who owns their files.
 */
enum ContainerMode {
    /** This machine is on their network. */
    DIRECT,
    /** Podman without root: their network and their users are in namespaces of their own. */
    ROOTLESS,
    /** Rootless Docker and Docker Desktop for Linux, which map the user to root in a container. */
    ROOTLESS_DOCKER,
    /** In a virtual machine that keeps the owners of files, as on a Mac and in WSL. */
    APART;

    private static final String DOCKER_INFO = "{{.OperatingSystem}} {{.KernelVersion}} {{.SecurityOptions}}";

    /** Detects the mode of the containers that this program would create. */
    static ContainerMode of(ContainerCli cli) {
        var output = cli.run("info", "--format", "{{.Host.Security.Rootless}}");
        if (output.out().strip().equals("true")) {
            return ROOTLESS;
        }
        var docker = cli.run("info", "--format", DOCKER_INFO).out();
        if (docker.contains("name=rootless")) {
            return ROOTLESS_DOCKER;
        }
        if (HostSystem.current() != HostSystem.LINUX) {
            return APART;
        }
        if (!docker.contains("Docker Desktop")) {
            return DIRECT;
        }
        return docker.contains("linuxkit") ? ROOTLESS_DOCKER : APART; // WSL has its own kernel
    }

    /**
     * Whether a container can be created yet: the ports to publish are in the node's configuration.
     */
    boolean canCreate(Path settings) {
        return this == DIRECT || Files.exists(settings);
    }

    /** The flags for {@code create} that make the daemon's files the user's. */
    List<String> userFlags() {
        return switch (this) {
            case DIRECT, APART -> List.of();
            case ROOTLESS_DOCKER -> List.of("--user=0:0");
            case ROOTLESS -> List.of("--userns=keep-id");
        };
    }
}
