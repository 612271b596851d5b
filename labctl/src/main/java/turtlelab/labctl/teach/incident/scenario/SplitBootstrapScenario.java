package turtlelab.labctl.teach.incident.scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;

/**
 * The {@code two-truths} scenario: the first node lists no other initial member, and bootstraps its
 * own cluster.
 */
final class SplitBootstrapScenario implements IncidentScenario {
    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var lab = scenarioSetup.plan(it -> it);
        var nodes = lab.lab().nodes();
        var standalone = nodes.getFirst();
        new LabPreflight(lab).check(nodes);
        lab.folder().record(lab.lab());
        lab.create(List.of(standalone), _ -> {});
        lab.provision(standalone, BootstrapConfig.newCluster(lab.lab().withNodes(1), lab.driver()));
        var context =
                new IncidentContext(
                        scenarioSetup.create(lab),
                        scenarioSetup.shopDir(),
                        standalone,
                        nodes.getLast());
        for (int i = 0; i < 3; i++) {
            scenarioSetup.placeOrders(lab, context.other(), 8);
            scenarioSetup.placeOrders(lab, standalone, 1);
        }
        return context;
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) throws InterruptedException {
        var status = new ClusterProbe(context.lab()).probe();
        return status.allHealthy()
                && status.reports().stream().filter(NodeReport::isLeader).count() == 2
                && isSplit(context);
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) throws InterruptedException {
        return IncidentContext.problemIf(
                isSplit(context),
                "Writes are acknowledged, but orders still vanish and come back.");
    }

    @Override
    public List<String> solution(IncidentContext context) {
        var replace = Stream.of("replace " + context.node().name());
        return Stream.concat(context.replayCommands(context.other()), replace).toList();
    }

    private static boolean isSplit(IncidentContext context) throws InterruptedException {
        return new ClusterProbe(context.lab()).probe().split().isPresent();
    }
}
