package turtlelab.node.app;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import turtlelab.node.app.flags.FlagSettings;

/** What one start of a node was given. */
record NodeLaunch(FlagSettings settings, NodeConfig config, Map<String, String> environment) {

    /** The settings that configure the whole process, and so cannot change while it runs. */
    private static final List<String> PROCESS_FLAGS = List.of("log-format", "logger", "dns-server");

    private static final List<String> PROCESS_VARIABLES = List.of("TURTLED_HEAP", "TURTLED_JIT");

    /** Whether this node would run in the other's process as it would in a new one. */
    boolean fitsProcessOf(NodeLaunch other) {
        return config.host().isEmpty()
                && PROCESS_FLAGS.stream().allMatch(it -> settings.text(it).equals(other.settings.text(it)))
                && PROCESS_VARIABLES.stream()
                        .allMatch(it -> Objects.equals(environment.get(it), other.environment.get(it)));
    }
}
