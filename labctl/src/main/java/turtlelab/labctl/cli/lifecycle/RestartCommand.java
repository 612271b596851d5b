package turtlelab.labctl.cli.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SetOptions;
import turtlelab.labctl.lab.LabEngine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** {@code labctl restart}. */
@Command(
        name = "restart",
        header = "Stop nodes gracefully, then start them again from their data.",
        description = "Returns when they are healthy; the timeout applies to stopping and starting separately."
                + " Settings from --set persist, for all nodes or for the named ones. With --binary or a version in"
                + " --engine it is a rolling upgrade: one node at a time, the leader last.",
        footer = {
            "%nExamples:",
            "  labctl restart",
            "  labctl restart turtle1",
            "  labctl restart --set quota-backend-bytes=1G",
            "  labctl restart --engine etcd@3.6"
        })
public final class RestartCommand extends NodeLifecycleCommand {

    @Mixin
    private final SetOptions set = new SetOptions();

    @Mixin
    private final BinaryOption binary = new BinaryOption();

    @Option(names = "--force", description = "Change to a version that etcd cannot run in this cluster.")
    private boolean force;

    public RestartCommand() {
        super("`labctl up` starts what does not run, `labctl status` shows it.");
    }

    @Override
    void prepare(LabOptions labOptions) {
        binary.resolve(labOptions);
    }

    @Override
    void act(LiveLab lab, List<NodeSpec> nodes, ProgressReporter progress, Duration limit) throws InterruptedException {
        new LabPreflight(lab).checkIdle(nodes); // never stop a node that could not start again
        var wanted = binary.applyTo(set.withSettings(lab.spec(), nodes), nodes, session());
        check(lab.withSpec(wanted).engine(), nodes, progress);
        SetOptions.warnings(wanted, session().environment()).forEach(progress::note);
        var done = new ArrayList<NodeSpec>();
        var before = lab.spec();
        for (var batch : binary.isGiven() ? oneByOne(lab, nodes) : List.of(nodes)) {
            done.addAll(batch);
            var next = binary.applyTo(set.withSettings(before, done), done, session());
            if (set.isGiven() || binary.isGiven()) {
                lab.reconfigure(next);
            }
            var provider = new LabProvider(lab, progress, limit);
            provider.stop(batch);
            provider.start(batch);
        }
    }

    private void check(LabEngine engine, List<NodeSpec> nodes, ProgressReporter progress) {
        engine.checkSettings(nodes);
        var obstacle = engine.upgradeObstacle(nodes);
        if (obstacle.isPresent() && !force) {
            throw LabException.refused(obstacle.get() + ". Nothing was stopped; --force tries it anyway");
        }
        obstacle.ifPresent(it -> progress.note("warning: " + it));
    }

    /** Nodes that are down come first, so that the quorum holds. */
    private static List<List<NodeSpec>> oneByOne(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        return LabProvider.of(lab).probe(nodes).reports().stream()
                .filter(it -> nodes.contains(it.node()))
                .sorted(Comparator.comparing(NodeReport::knowsALeader).thenComparing(NodeReport::isLeader))
                .map(it -> List.of(it.node()))
                .toList();
    }
}
