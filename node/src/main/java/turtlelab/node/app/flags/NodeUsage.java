package turtlelab.node.app.flags;

import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;

/** The help text. */
public final class NodeUsage {
    private static final String HEADER = """
            Usage:

              turtled [flags]
                Start a node.

              turtled --config-file FILE
                Start a node from etcd's YAML file; other flags and variables are ignored.

              turtled --version
                Show the versions.

              turtled -h | --help
                Show this text.

              turtled snapshot --help
                Inspect a snapshot, or restore one.

            Flags are etcd's unless they say otherwise. Instead of a flag, its variable can be
            set in the environment (ETCD_DATA_DIR for --data-dir), or in the file that --env-file
            names. The environment overrides the file, a flag overrides the file, and setting one in
            both the environment and by a flag is an error.
            """;

    private NodeUsage() {}

    public static String text() {
        var text = new StringBuilder(HEADER);
        for (var group : NodeFlags.groups()) {
            text.append('\n').append(group.title()).append(":\n");
            group.flags().forEach(flag -> text.append(text(flag)));
        }
        return text.toString();
    }

    private static String text(NodeFlag flag) {
        return flag.support() == NodeFlag.Support.WORKS
                ? "  --%s '%s'%n    %s%n".formatted(flag.name(), flag.defaultText(), flag.help())
                : "  --%s%n".formatted(flag.name());
    }
}
