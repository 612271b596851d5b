package turtlelab.drivers.api;

import java.nio.file.Path;
import java.util.List;

/**
 * A node's address, the additional host names it listens on for clients, and its paths on its own
 * machine.
 *
 * @param conf the rendered configuration
 * @param data the data directory, created by the daemon
 * @param log stdout and stderr of the daemon
 * @param stamp exists when the node is provisioned
 */
public record NodeLocation(String address, List<String> alsoListensOn, Path conf, Path data, Path log, Path stamp) {

    public NodeLocation {
        alsoListensOn = List.copyOf(alsoListensOn);
    }
}
