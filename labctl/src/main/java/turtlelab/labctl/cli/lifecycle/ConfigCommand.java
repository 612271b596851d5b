package turtlelab.labctl.cli.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.NodeCountOption;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabEngine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.NodeSettings;
import turtlelab.labctl.lab.SettingEdit;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.setting.SettingsFormatter;

/** {@code labctl config}. */
@Command(
        name = "config",
        header = "Print the settings file of a node, or of all.",
        description = "Prints the file as it is on the node or, if the lab does not exist, as it would be.",
        footer = {
            "%nExamples:",
            "  labctl config",
            "  labctl config turtle1",
            "  labctl config turtle1 --reset heartbeat-interval",
            "  labctl config turtle1 --format yaml >turtle1.yaml"
        })
public final class ConfigCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final NodeCountOption count = new NodeCountOption();

    @Parameters(arity = "0..*", paramLabel = "NODE", description = NodeArguments.HELP_OR_ALL)
    private List<String> names = List.of();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Print the settings as yaml, env or flags, for starting turtled or etcd by hand.")
    private @Nullable Format format;

    @Option(
            names = "--reset",
            split = ",",
            paramLabel = "FLAG",
            description = "Undo an edit of the file: give this flag the lab's value again, from the next start.")
    private List<String> reset = List.of();

    /** The three ways in which etcd takes its settings. */
    enum Format {
        YAML,
        ENV,
        FLAGS
    }

    @Override
    public Integer call() throws InterruptedException {
        var existing = reset.isEmpty() ? options.find() : Optional.of(options.existing());
        var lab = existing.orElseGet(() -> options.planned(count.value()));
        var nodes = new NodeArguments(lab, options.session()).selectOrAll(names);
        if (!reset.isEmpty()) {
            nodes.forEach(it -> reset(lab.settings(it)));
            return ExitCodes.OK;
        }
        var out = options.session().streams().out();
        for (var node : nodes) {
            out.print(nodes.size() == 1 ? "" : "# " + node.name() + System.lineSeparator());
            out.print(text(lab.engine(), conf(lab, node, existing)));
        }
        return ExitCodes.OK;
    }

    private void reset(NodeSettings settings) {
        var flags = reset.stream().map(SettingEdit::flagOf).toList();
        var edits = settings.readEdits().stream()
                .filter(it -> flags.contains(it.flag()))
                .toList();
        LabProvider.of(settings.lab()).node(settings.node()).resetSettings(edits);
        for (var flag : flags) {
            boolean wasEdited = edits.stream().anyMatch(it -> it.flag().equals(flag));
            options.session()
                    .streams()
                    .out()
                    .printf(
                            "%s: %s %s%n",
                            settings.node().name(),
                            Printable.line(flag),
                            wasEdited ? "has the lab's value again, from the next start" : "was not edited");
        }
    }

    private String text(LabEngine engine, NodeConf conf) {
        return switch (format) {
            case null -> conf.render();
            case ENV -> withDefaults(engine, conf).render();
            case YAML -> SettingsFormatter.yaml(withDefaults(engine, conf).settings());
            case FLAGS -> SettingsFormatter.flags(withDefaults(engine, conf).settings());
        };
    }

    private static NodeConf withDefaults(LabEngine engine, NodeConf conf) {
        try {
            return engine.withDefaults(conf);
        } catch (LabException _) {
            return conf.forEtcd(); // the lab's etcd is not installed here, so its version is unknown
        }
    }

    private static NodeConf conf(LiveLab lab, NodeSpec node, Optional<LiveLab> existing) {
        return existing.filter(it -> it.isProvisioned(node))
                .map(it -> it.conf(node))
                .orElseGet(() -> NodeConf.of(
                        lab.spec(), lab.driver(), node, BootstrapConfig.newCluster(lab.spec(), lab.driver())));
    }
}
