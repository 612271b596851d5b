package turtlelab.drivers.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.NodePath;

/**
 * The file layout for daemons on this host: one directory per node in the lab's state directory.
 */
public final class HostProcesses {

    private final Path state;

    /** Uses the given state directory. */
    public HostProcesses(Path state) {
        this.state = state.toAbsolutePath().normalize();
    }

    /** The node's location, with all files in its directory. */
    public NodeLocation location(NodeSpec node, String address, List<String> alsoListensOn) {
        var home = home(node);
        return new NodeLocation(
                address,
                alsoListensOn,
                NodePath.ofHost(home.resolve("turtled.conf")),
                NodePath.ofHost(home.resolve("data")),
                NodePath.ofHost(log(node)),
                NodePath.ofHost(home.resolve("provisioned")));
    }

    /** The folder of the node's files. */
    public Path home(NodeSpec node) {
        return state.resolve(node.name());
    }

    private Path log(NodeSpec node) {
        return home(node).resolve(node.name() + ".log");
    }

    /** Creates the node's directory. */
    public void create(NodeSpec node) {
        try {
            Files.createDirectories(home(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the node's folder with everything in it. */
    public void destroy(NodeSpec node) {
        standby(node).kill();
        FileTree.remove(home(node));
    }

    /** The node's daemon, whether or not it is running. */
    public DetachedProcess daemon(NodeSpec node) {
        return new DetachedProcess(home(node), log(node));
    }

    StandbyProcess standby(NodeSpec node) {
        return new StandbyProcess(home(node), log(node));
    }
}
