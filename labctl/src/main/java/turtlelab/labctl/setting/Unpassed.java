package turtlelab.labctl.setting;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.exec.Command;

/**
 * The warnings about etcd variables in labctl's own environment. Nodes inherit none of them, since their next start may come from another shell.
 */
public final class Unpassed {

    private static final String PREFIX = "ETCD_";

    /**
 * Defined by many container images, but not a setting.
 */
    private static final String OF_IMAGES = "ETCD_VERSION";

    private Unpassed() {}

    private record Variable(String name, String value, Flag flag) {

        boolean isTheLabs() {
            return OwnAffair.of(flag).isPresent();
        }

        String option() {
            return Command.of("--set", flag.name() + "=" + value).shown();
        }
    }

    /**
 * Returns warnings that show how to set each variable, or that the lab sets it itself.
 * @param known the settings that are already in effect
 */
    public static List<String> told(Map<String, String> environment, Settings known) {
        var variables =
                environment.entrySet().stream()
                        .filter(it -> it.getKey().startsWith(PREFIX) && !it.getValue().isBlank())
                        .filter(it -> !it.getKey().equals(OF_IMAGES))
                        .sorted(Map.Entry.comparingByKey())
                        .flatMap(it -> variable(it.getKey(), it.getValue()).stream())
                        .filter(it -> !known.written().containsKey(it.flag().name()))
                        .toList();
        var free = variables.stream().filter(it -> !it.isTheLabs()).toList();
        var others = variables.stream().filter(Variable::isTheLabs).toList();
        var cure = "use " + options(free);
        return Stream.of(line(free, cure), line(others, "the lab sets that itself"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Variable> variable(String name, String value) {
        return Flags.meant(name).map(flag -> new Variable(name, value, flag));
    }

    private static String options(List<Variable> variables) {
        return variables.stream().map(Variable::option).collect(joining(" "));
    }

    private static Optional<String> line(List<Variable> variables, String cure) {
        var names = variables.stream().map(Variable::name).collect(joining(", "));
        return variables.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s %s not passed on to the nodes: %s"
                                .formatted(names, variables.size() == 1 ? "is" : "are", cure));
    }
}
