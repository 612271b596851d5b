package turtlelab.labctl.cli.open;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.setting.Settings;
import turtlelab.labctl.setting.Unpassed;

/**
 * The {@code --set} option, which overrides the node settings of the lab's file.
 */
public final class SetOptions {

    @Option(
            names = "--set",
            paramLabel = "FLAG=VALUE",
            description =
                    "Set a flag of etcd: quota-backend-bytes=16M for all nodes,"
                            + " turtle2:log-level=debug for one. Without a value it is the default"
                            + " again. May be repeated.")
    private List<String> given = List.of();

    /**
 * The lab to create, with these settings applied.
 * @throws LabFailure if a setting is invalid, or the lab exists with different settings
 */
    public LiveLab toRaise(LiveLab lab) {
        var wanted = tuned(lab.lab(), lab.lab().nodes());
        if (variables(wanted).equals(variables(lab.lab()))) {
            return lab;
        }
        if (lab.folder().raised().isPresent()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    ("this lab exists with other settings: `labctl restart %s` changes them and keeps its data")
                            .formatted(words()));
        }
        return lab.meant(wanted);
    }

    /**
 * Changes an existing lab's settings for the next start. A setting without a node name applies only to the given nodes.
 * @throws LabFailure if a setting is invalid
 */
    public void tune(LiveLab lab, List<NodeSpec> nodes) {
        if (!given.isEmpty()) {
            lab.tune(tuned(lab.lab(), nodes).settings());
        }
    }

    /**
 * Warnings about settings and environment variables that have no effect.
 */
    public static List<String> remarks(Lab lab, Map<String, String> environment) {
        var unpassed = Unpassed.told(environment, lab.settings()).stream();
        var idle = lab.settings().idleOnTurtled().map("turtled ignores %s"::formatted);
        return Stream.concat(unpassed, lab.engine() == Engine.TURTLED ? idle : Stream.of())
                .toList();
    }

    private Lab tuned(Lab lab, List<NodeSpec> nodes) {
        var settings = lab.settings();
        for (var text : given) {
            settings = Typed.of(text).over(settings, lab, nodes);
        }
        try {
            return lab.withSettings(settings);
        } catch (IllegalArgumentException e) {
            throw Given.wrong("%s: %s".formatted(words(), e.getMessage()));
        }
    }

    /** One setting. */
    private record Typed(String text, String key, String value) {

        static Typed of(String text) {
            int end = text.indexOf('=');
            if (end < 1) {
                throw Given.wrong("--set %s: use FLAG=VALUE".formatted(text));
            }
            return new Typed(text, text.substring(0, end), text.substring(end + 1));
        }

        Settings over(Settings settings, Lab lab, List<NodeSpec> nodes) {
            try {
                var changed = settings;
                for (var each : keys(lab, nodes)) {
                    changed = changed.with(each, value);
                }
                return changed;
            } catch (IllegalArgumentException e) {
                throw Given.wrong("--set %s: %s".formatted(text, e.getMessage()));
            }
        }

        private List<String> keys(Lab lab, List<NodeSpec> nodes) {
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

    private static Map<String, Map<String, String>> variables(Lab lab) {
        return lab.nodes().stream()
                .map(NodeSpec::name)
                .collect(Collectors.toMap(it -> it, lab.settings()::variables));
    }

    private String words() {
        return given.stream()
                .map(it -> Command.of("--set", it).shown())
                .collect(Collectors.joining(" "));
    }
}
