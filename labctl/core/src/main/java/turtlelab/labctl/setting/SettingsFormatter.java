package turtlelab.labctl.setting;

import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.text.GoDuration;
import turtlelab.common.yaml.ConfigKeys;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A formatter of a node's variables as command-line flags or YAML. Variables that are not etcd
 * flags have no effect and are omitted.
 */
public final class SettingsFormatter {
    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");

    /** With a config file, etcd 3.4 disables its gateway unless this is set. */
    private static final String GATEWAY = "ETCD_ENABLE_GRPC_GATEWAY";

    private SettingsFormatter() {}

    /** One line, quoted for a shell. */
    public static String flags(Map<String, String> variables) {
        var args = new ArrayList<String>();
        byFlag(variables).forEach((flag, value) -> args.add("--" + flag.name() + "=" + value));
        return ShellCommand.of(args).commandLine() + System.lineSeparator();
    }

    /** A file for {@code --config-file}. */
    public static String yaml(Map<String, String> variables) {
        var all = new LinkedHashMap<>(variables);
        all.putIfAbsent(GATEWAY, "true");
        var sections = new LinkedHashMap<String, List<String>>();
        byFlag(all).forEach((flag, value) -> {
            var path = ConfigKeys.pathOf(flag.name());
            int dot = path.indexOf('.');
            sections.computeIfAbsent(path.substring(0, Math.max(0, dot)), _ -> new ArrayList<>())
                    .add(path.substring(dot + 1) + ": " + value(flag, value));
        });
        return sections.entrySet().stream()
                .flatMap(it -> lines(it.getKey(), it.getValue()))
                .collect(Collectors.joining(System.lineSeparator(), "", System.lineSeparator()));
    }

    private static Stream<String> lines(String section, List<String> keys) {
        return section.isEmpty()
                ? keys.stream()
                : Stream.concat(Stream.of(section + ":"), keys.stream().map(it -> "  " + it));
    }

    private static Map<EtcdFlag, String> byFlag(Map<String, String> variables) {
        var values = new LinkedHashMap<EtcdFlag, String>();
        variables.forEach((name, value) -> EtcdFlags.find(name)
                .filter(flag -> flag.variable().equals(name) && !value.isEmpty())
                .ifPresent(flag -> values.put(flag, value)));
        return values;
    }

    private static String value(EtcdFlag flag, String text) {
        if (ConfigKeys.isList(flag.name())) {
            return Stream.of(text.split(",", -1))
                    .map(SettingsFormatter::quoted)
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        return switch (flag.kind()) {
            case BOOL -> String.valueOf(TRUE.contains(text));
            case UINT, INT -> text.replaceFirst("^0+(?=[0-9])", ""); // a leading 0 means octal
            case DURATION ->
                GoDuration.parse(text)
                        .map(Duration::toNanos)
                        .map(String::valueOf)
                        .orElse(quoted(text));
            default -> quoted(text);
        };
    }

    /** A JSON string is valid YAML. */
    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }
}
