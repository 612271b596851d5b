package turtlelab.labctl.lab;

import java.nio.file.Path;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;

/** The data with which the nodes of an existing lab begin a new cluster. */
public sealed interface RecoverySource {
    /** The database of one of the nodes. */
    record Database(NodeSpec node) implements RecoverySource {}

    /** A snapshot of either engine. */
    record Snapshot(Path file) implements RecoverySource {}

    /** No keys. */
    record Empty() implements RecoverySource {}

    /** The arguments with which {@code labctl restart} takes this source. */
    default List<String> arguments() {
        return switch (this) {
            case Database(var node) -> List.of("--from", node.name());
            case Snapshot(var file) -> List.of("--from", file.toString());
            case Empty _ -> List.of("--empty");
        };
    }
}
