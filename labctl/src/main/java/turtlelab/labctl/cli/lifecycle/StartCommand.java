package turtlelab.labctl.cli.lifecycle;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cli.support.IdleNodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.provider.StartOptions;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl start}. */
@Command(
        name = "start",
        header = "Start nodes, all at once, and wait until they are healthy.",
        description = "Refuses while any node of the lab is not provisioned. Running nodes are left alone."
                + " On timeout it fails with the reason and the location of the logs.",
        footer = {"%nExamples:", "  labctl start", "  labctl start turtle2 turtle3 --timeout 30"})
public final class StartCommand extends NodeLifecycleCommand {

    @Option(
            names = "--force-new-cluster",
            description = "After permanent quorum loss: start the one named node as a single-member cluster,"
                    + " with its data. Keys that it lacks are lost. Applies to this start only.")
    private boolean forceNewCluster;

    @Option(
            names = "--data-from",
            paramLabel = "DIR",
            description = "Start the one named node on a copy of this data dir,"
                    + " as `etcdutl snapshot restore` creates it. The old data is kept.")
    private @Nullable Path dataFrom;

    @Option(
            names = "--from-wal",
            description = "Let etcd build the database of the named nodes again from their WAL,"
                    + " if that has their whole history. The old database is kept.")
    private boolean fromWal;

    public StartCommand() {
        super("Started nodes keep running: `labctl start` continues, `labctl status` shows them.");
    }

    @Override
    void prepare(LabOptions labOptions, LabSpec lab, List<NodeSpec> nodes) {
        new ToolOffer(session()).requireEtcd(lab);
    }

    @Override
    void act(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress, Duration limit) throws InterruptedException {
        if (fromWal && (forceNewCluster || dataFrom != null)) {
            throw OptionValues.invalid("--from-wal excludes --force-new-cluster and --data-from");
        }
        var usual = fromWal ? StartOptions.Mode.FROM_WAL : StartOptions.Mode.NORMAL;
        var mode = forceNewCluster ? StartOptions.Mode.FORCE_NEW_CLUSTER : usual;
        var data = Optional.ofNullable(dataFrom).map(session().folder()::resolve);
        new LabProvider(lab, progress, limit).start(nodes, new StartOptions(mode, data));
        if (usesRole(lab)) { // a role selects a running node first, so `start follower` need not undo `kill follower`
            IdleNodes.find(lab).describeStopped().ifPresent(progress::note);
        }
        print("endpoints: " + lab.endpoints());
    }
}
