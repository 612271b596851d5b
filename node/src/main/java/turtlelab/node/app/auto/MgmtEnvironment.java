package turtlelab.node.app.auto;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import turtlelab.common.flags.NodeFlag;

/** The mapping of mgmt's variables to ours; a flag or our own variable overrides them. */
public final class MgmtEnvironment {
    private static final String PREFIX = "MGMT_";
    private static final List<String> FLAGS = List.of(
            "seeds",
            "hostname",
            "client-urls",
            "server-urls",
            "peer-urls",
            "no-server",
            "ideal-cluster-size",
            "chooser");

    private MgmtEnvironment() {}

    /**
     * The environment with those variables under etcd's names.
     *
     * @param onCommandLine flags whose variables are ignored
     */
    public static Map<String, String> translate(Map<String, String> environment, Collection<NodeFlag> onCommandLine) {
        var all = new HashMap<>(environment);
        for (var flag : FLAGS) {
            var name = flag.toUpperCase(Locale.ROOT).replace('-', '_');
            var value = environment.getOrDefault(PREFIX + name, "");
            if (!value.isEmpty()
                    && onCommandLine.stream().noneMatch(it -> it.name().equals(flag))) {
                all.putIfAbsent("ETCD_" + name, value);
            }
        }
        return all;
    }
}
