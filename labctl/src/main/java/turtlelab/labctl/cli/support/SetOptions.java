package turtlelab.labctl.cli.support;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.setting.IgnoredEnvironment;
import turtlelab.labctl.setting.LabSettings;

/** The {@code --set} option, which overrides the node settings of the lab's file. */
public final class SetOptions {

    @Option(
            names = "--set",
            paramLabel = "FLAG=VALUE",
            description = "Set a flag of etcd: quota-backend-bytes=16M for all nodes,"
                    + " turtle2:log-level=debug for one. An empty value restores the flag's default."
                    + " May be repeated.")
    private List<String> given = List.of();

    /**
     * The lab to create, with these settings applied.
     *
     * @throws LabException if a setting is invalid, or the lab exists with different settings
     */
    public LiveLab toCreate(LiveLab lab) {
        var wanted = withSettings(lab.spec(), lab.spec().nodes());
        if (variables(wanted).equals(variables(lab.spec()))) {
            return lab;
        }
        if (lab.folder().recorded().isPresent()) {
            throw LabException.refused(
                    "this lab exists with other settings: `labctl restart %s` changes them and keeps its data"
                            .formatted(asArguments()));
        }
        return lab.withSpec(wanted);
    }

    /**
     * An existing lab with these settings. One without a node name applies only to the given nodes.
     *
     * @throws LabException if a setting is invalid
     */
    public LabSpec withSettings(LabSpec lab, List<NodeSpec> nodes) {
        var settings = lab.settings();
        for (var text : given) {
            settings = Assignment.of(text).applyTo(settings, lab, nodes);
        }
        try {
            return lab.withSettings(settings);
        } catch (IllegalArgumentException e) {
            throw OptionValues.invalid("%s: %s".formatted(asArguments(), e.getMessage()));
        }
    }

    public boolean isGiven() {
        return !given.isEmpty();
    }

    /** Warnings about settings and environment variables that have no effect. */
    public static List<String> warnings(LabSpec lab, Map<String, String> environment) {
        var ignored = IgnoredEnvironment.warnings(environment, lab.settings()).stream();
        var noEffect = lab.settings().ignoredByTurtled().map("turtled ignores %s"::formatted);
        return Stream.concat(ignored, lab.engine() == Engine.TURTLED ? noEffect : Stream.of())
                .toList();
    }

    /** One setting. */
    private record Assignment(String text, String key, String value) {

        static Assignment of(String text) {
            int end = text.indexOf('=');
            if (end < 1) {
                throw OptionValues.invalid("--set %s: use FLAG=VALUE".formatted(text));
            }
            return new Assignment(text, text.substring(0, end), text.substring(end + 1));
        }

        LabSettings applyTo(LabSettings settings, LabSpec lab, List<NodeSpec> nodes) {
            try {
                var changed = settings;
                for (var each : keys(lab, nodes)) {
                    changed = changed.with(each, value);
                }
                return changed;
            } catch (IllegalArgumentException e) {
                throw OptionValues.invalid("--set %s: %s".formatted(text, e.getMessage()));
            }
        }

        private List<String> keys(LabSpec lab, List<NodeSpec> nodes) {
            int end = key.indexOf(':');
            if (end >= 0) {
                var _ = lab.node(key.substring(0, end));
                return List.of(key);
            }
            return nodes.size() < lab.nodes().size()
                    ? nodes.stream().map(node -> node.name() + ":" + key).toList()
                    : List.of(key);
        }
    }

    private static Map<String, Map<String, String>> variables(LabSpec lab) {
        return lab.nodes().stream().map(NodeSpec::name).collect(Collectors.toMap(it -> it, lab.settings()::variables));
    }

    private String asArguments() {
        return given.stream()
                .map(it -> "--set " + UserShell.current().quote(it))
                .collect(Collectors.joining(" "));
    }
}
