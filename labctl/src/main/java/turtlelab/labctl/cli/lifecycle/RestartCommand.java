package turtlelab.labctl.cli.lifecycle;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SetOptions;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RecoverySource;
import turtlelab.labctl.lab.RestartPlan;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl restart}. */
@Command(
        name = "restart",
        header = "Stop nodes gracefully, then start them again from their data.",
        description = "Returns when they are healthy; the timeout applies to stopping and starting"
                + " separately. Settings from --set persist, for all nodes or for the named ones."
                + " With --binary or a version in --engine it is a rolling upgrade: one node at a time,"
                + " the leader last. Before an upgrade to etcd 3.6 it turns the v2 API off.",
        footer = {
            "%nExamples:",
            "  labctl restart",
            "  labctl restart turtle1",
            "  labctl restart --from backup.db",
            "  labctl restart --set quota-backend-bytes=1G",
            "  labctl restart --engine etcd@3.6"
        })
public final class RestartCommand extends NodeLifecycleCommand {

    @Mixin
    private final SetOptions set = new SetOptions();

    @Mixin
    private final BinaryOption binary = new BinaryOption();

    @Option(
            names = "--force",
            description = "Change the version even if etcd does not support that upgrade or downgrade.")
    private boolean force;

    @Option(
            names = "--from",
            paramLabel = "NODE|FILE",
            description = "Restart all nodes as a new cluster, with a copy of this node's database or with a snapshot."
                    + " Their old data is moved aside.")
    private @Nullable String from;

    @Option(
            names = "--empty",
            description = "Restart all nodes as a new cluster without keys. Their old data is moved aside.")
    private boolean empty;

    public RestartCommand() {
        super("`labctl up` starts what does not run, `labctl status` shows it.");
    }

    @Override
    void prepare(LabOptions labOptions, LabSpec lab, List<NodeSpec> nodes) {
        binary.resolve(labOptions);
        new ToolOffer(session()).requireEtcd(binary.applyTo(lab, nodes, session()));
    }

    @Override
    void act(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress, Duration limit) throws InterruptedException {
        if (from != null || empty) {
            new LabProvider(lab, progress, limit).recover(source(lab, nodes));
            return;
        }
        SetOptions.warnings(change(lab.spec(), nodes), session().environment()).forEach(progress::note);
        boolean changes = set.isGiven() || binary.isGiven();
        var plan = new RestartPlan(changes ? Optional.of(this::change) : Optional.empty(), binary.isGiven(), force);
        new LabProvider(lab, progress, limit).restart(nodes, plan);
    }

    private LabSpec change(LabSpec lab, List<NodeSpec> nodes) {
        return binary.applyTo(set.withSettings(lab, nodes), nodes, session());
    }

    private RecoverySource source(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        if ((empty && from != null)
                || set.isGiven()
                || binary.isGiven()
                || !nodes.containsAll(lab.spec().nodes())) {
            throw OptionValues.invalid(
                    "--from and --empty act on all nodes: give one of them, without nodes, --set or a version");
        }
        if (from == null) {
            return new RecoverySource.Empty();
        }
        var file = session().folder().resolve(from);
        var selector = new NodeArguments(lab, session()).selector();
        boolean isNode = lab.spec().nodeNames().contains(from) || (selector.isRole(from) && !Files.exists(file));
        return isNode ? new RecoverySource.Database(selector.selectOne(from)) : new RecoverySource.Snapshot(file);
    }
}
