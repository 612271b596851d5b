package turtlelab.drivers.api;

import java.util.List;
import turtlelab.drivers.exec.NodePath;

/**
 * A node's address, the additional host names it listens on for clients, and its paths on its own
 * machine.
 *
 * @param conf the rendered configuration
 * @param data the data directory, created by the daemon
 * @param log stdout and stderr of the daemon
 * @param stamp exists when the node is provisioned
 */
public record NodeLocation(
        String address, List<String> alsoListensOn, NodePath conf, NodePath data, NodePath log, NodePath stamp) {

    public NodeLocation {
        alsoListensOn = List.copyOf(alsoListensOn);
    }
}
