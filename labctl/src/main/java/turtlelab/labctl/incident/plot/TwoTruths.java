package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.lab.Bootstrap;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.lab.room.Room;

/**
 * The {@code two-truths} scenario: the first node lists no other initial member, and bootstraps its own cluster.
 */
final class TwoTruths implements Plot {
    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var lab = stage.plan(it -> it);
        var nodes = lab.lab().nodes();
        var loner = nodes.getFirst();
        new Room(lab).check(nodes);
        lab.folder().record(lab.lab());
        lab.create(List.of(loner), _ -> {});
        lab.provision(loner, Bootstrap.founding(lab.lab().withNodes(1), lab.driver()));
        var scene = new Scene(stage.raise(lab), stage.books(), loner, nodes.getLast());
        for (int i = 0; i < 3; i++) {
            stage.order(lab, scene.other(), 8);
            stage.order(lab, loner, 1);
        }
        return scene;
    }

    @Override
    public boolean shows(Scene scene) throws InterruptedException {
        var look = Look.at(scene.lab());
        return look.allHealthy()
                && look.reports().stream().filter(NodeReport::isLeader).count() == 2
                && isSplit(scene);
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Scene.objection(
                isSplit(scene), "Writes are acknowledged, but orders still vanish and come back.");
    }

    @Override
    public List<String> solution(Scene scene) {
        var replace = Stream.of("replace " + scene.node().name());
        return Stream.concat(scene.reorders(scene.other()), replace).toList();
    }

    private static boolean isSplit(Scene scene) {
        var nodes = scene.lab().lab().nodes().stream();
        return nodes.flatMap(it -> scene.store(it).clusterId().stream()).distinct().count() > 1;
    }
}
