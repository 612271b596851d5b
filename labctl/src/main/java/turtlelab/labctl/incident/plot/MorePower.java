package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;
import turtlelab.drivers.exec.Tree;
import turtlelab.labctl.fault.Kill;
import turtlelab.labctl.lab.Bootstrap;
import turtlelab.labctl.lab.NodeNumbers;
import turtlelab.labctl.lab.look.Look;

/**
 * The {@code more-power} scenario: a fourth voter never starts, and one of the three loses its disk.
 */
final class MorePower implements Plot {
    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var well = stage.healthy(lab -> lab);
        var lab = well.lab();
        var newcomer = NodeNumbers.next(lab.lab().nodes());
        var leader = lab.client(well.other());
        stage.await(
                "a new member",
                () ->
                        leader.addMember(lab.urls(newcomer).peer()).found().isPresent()
                                || leader.members().found().map(List::size).orElse(0) > 3);
        var all = Bootstrap.founding(lab.lab().withNodes(4), lab.driver());
        lab.createJoining(newcomer, all.cluster());
        for (var node : lab.lab().nodes().subList(0, 3)) {
            stage.await(
                    "a new member",
                    () -> lab.client(node).members().found().map(List::size).orElse(0) > 3);
        }
        new Kill(lab, well.node()).strike();
        Tree.remove(lab.driver().place(well.node()).data().resolve("member"));
        return new Scene(lab, well.books(), newcomer, well.node());
    }

    @Override
    public boolean shows(Scene scene) throws InterruptedException {
        var look = Look.at(scene.lab());
        return look.leader().isEmpty()
                && look.reports().stream().filter(it -> it.status().isPresent()).count() == 2;
    }

    /**
 * Once quorum is restored, the general check that every member is healthy suffices.
 */
    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Optional.empty();
    }

    @Override
    public List<String> solution(Scene scene) {
        return List.of("start " + scene.node().name(), "replace " + scene.other().name());
    }
}
