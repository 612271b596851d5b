package turtlelab.labctl.teach.incident.scenario;

import java.util.List;
import java.util.Optional;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.lab.status.ClusterProbe;

/**
 * The {@code more-power} scenario: a fourth voter never starts, and one of the three loses its
 * disk.
 */
final class QuorumLossScenario implements IncidentScenario {
    @Override
    public Optional<String> obstacle(LiveLab lab) {
        return IncidentContext.problemIf(
                lab.driver() instanceof MachineDriver,
                "needs a further machine: add --seat 1 to run it in local processes");
    }

    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var healthy = scenarioSetup.healthy(lab -> lab);
        var lab = healthy.lab();
        var newcomer = NodeNumbering.next(lab.lab().nodes());
        var leader = lab.client(healthy.other());
        scenarioSetup.await(
                "a new member",
                () ->
                        leader.call(it -> it.add(List.of(lab.urls(newcomer).peer()), false))
                                        .toOptional()
                                        .isPresent()
                                || leader.members().toOptional().map(List::size).orElse(0) > 3);
        var all = BootstrapConfig.newCluster(lab.lab().withNodes(4), lab.driver());
        lab.createJoining(newcomer, all.cluster());
        for (var node : lab.lab().nodes().subList(0, 3)) {
            scenarioSetup.await(
                    "a new member",
                    () -> lab.client(node).members().toOptional().map(List::size).orElse(0) > 3);
        }
        new KillFault(lab, healthy.node()).inject();
        FileTree.remove(lab.driver().location(healthy.node()).data().resolve("member"));
        return new IncidentContext(lab, healthy.shopDir(), newcomer, healthy.node());
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) throws InterruptedException {
        var status = new ClusterProbe(context.lab()).probe();
        return status.leader().isEmpty()
                && status.reports().stream().filter(it -> it.status().isPresent()).count() == 2;
    }

    /** Once quorum is restored, the general check that every member is healthy suffices. */
    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        return Optional.empty();
    }

    @Override
    public List<String> solution(IncidentContext context) {
        return List.of("start " + context.node().name(), "replace " + context.other().name());
    }
}
