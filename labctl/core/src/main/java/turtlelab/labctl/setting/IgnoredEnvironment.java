package turtlelab.labctl.setting;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.host.UserShell;

/**
 * The warnings about etcd variables in labctl's own environment. Nodes inherit none of them, since
 * their next start may come from another shell.
 */
public final class IgnoredEnvironment {

    private static final String PREFIX = "ETCD_";

    /** Defined by many container images, but not a setting. */
    private static final String IMAGE_VERSION = "ETCD_VERSION";

    private IgnoredEnvironment() {}

    private record Variable(String name, String value, EtcdFlag flag) {

        boolean isReserved() {
            return ReservedFlags.of(flag).isPresent();
        }

        String option() {
            return "--set " + UserShell.current().quote(flag.name() + "=" + value);
        }
    }

    /**
     * Returns warnings that show how to set each variable, or that the lab sets it itself.
     *
     * @param known the settings that are already in effect
     */
    public static List<String> warnings(Map<String, String> environment, LabSettings known) {
        var variables = environment.entrySet().stream()
                .filter(it -> it.getKey().startsWith(PREFIX) && !it.getValue().isBlank())
                .filter(it -> !it.getKey().equals(IMAGE_VERSION))
                .sorted(Map.Entry.comparingByKey())
                .flatMap(it -> variable(it.getKey(), it.getValue()).stream())
                .filter(it -> !known.written().containsKey(it.flag().name()))
                .toList();
        var settable = variables.stream().filter(it -> !it.isReserved()).toList();
        var reserved = variables.stream().filter(Variable::isReserved).toList();
        var fix = "use " + options(settable);
        return Stream.of(line(settable, fix), line(reserved, "the lab sets that itself"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Variable> variable(String name, String value) {
        return EtcdFlags.closest(name).map(flag -> new Variable(name, value, flag));
    }

    private static String options(List<Variable> variables) {
        return variables.stream().map(Variable::option).collect(joining(" "));
    }

    private static Optional<String> line(List<Variable> variables, String fix) {
        var names = variables.stream().map(Variable::name).collect(joining(", "));
        return variables.isEmpty()
                ? Optional.empty()
                : Optional.of("%s %s not passed on to the nodes: %s"
                        .formatted(names, variables.size() == 1 ? "is" : "are", fix));
    }
}
