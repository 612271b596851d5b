package turtlelab.drivers;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.cloud.CloudDriver;
import turtlelab.drivers.docker.DockerDriver;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.netns.NetnsDriver;
import turtlelab.drivers.netns.NetnsPreflight;
import turtlelab.drivers.vagrant.VagrantDriver;

/** A factory that opens drivers by name. */
public final class Drivers {

    /** The driver names with short descriptions, for messages. */
    public static final String NAMES = "local (processes), netns (network namespaces, root),"
            + " docker (containers, also podman's), vagrant (virtual machines), cloud (instances)";

    private Drivers() {}

    /**
     * Opens the named driver, which keeps its state in the given directory.
     *
     * @throws LabException if the name is unknown
     */
    public static Driver open(String name, Path state) {
        return switch (name) {
            case LocalDriver.NAME -> new LocalDriver(state);
            case NetnsDriver.NAME -> new NetnsDriver(state);
            case DockerDriver.NAME -> new DockerDriver(state);
            case VagrantDriver.NAME -> new VagrantDriver(state);
            case CloudDriver.NAME -> new CloudDriver(state);
            default -> throw unknown(name);
        };
    }

    /**
     * Returns a requirement that this host does not meet, with its fix; empty if all are met.
     *
     * @param environment supplies the {@code PATH} to search
     * @throws LabException if the name is unknown
     */
    public static Optional<String> unmetRequirement(String name, Map<String, String> environment) {
        return switch (name) {
            case LocalDriver.NAME -> LocalDriver.unmetRequirement();
            case NetnsDriver.NAME -> NetnsPreflight.unmetRequirement(environment);
            case DockerDriver.NAME ->
                LocalDriver.unmetRequirement().or(() -> DockerDriver.unmetRequirement(environment));
            case VagrantDriver.NAME -> HostTools.findMissing(environment, "vagrant", "ssh");
            case CloudDriver.NAME -> CloudDriver.unmetRequirement(environment);
            default -> throw unknown(name);
        };
    }

    private static LabException unknown(String name) {
        return LabException.invalid("there is no driver '%s'; this labctl has: %s".formatted(name, NAMES));
    }
}
