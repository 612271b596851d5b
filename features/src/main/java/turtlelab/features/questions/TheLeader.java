package turtlelab.features.questions;

import java.util.Optional;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;

/** Questions about the leader, as the nodes report it. */
public final class TheLeader {

    private TheLeader() {}

    /** The node that reports itself as leader in the latest term. */
    public static Optional<NodeSpec> of(ScenarioLab lab) {
        return probe(lab).leader().map(NodeReport::node);
    }

    private static LabStatus probe(ScenarioLab lab) {
        return Waits.get(new ClusterProbe(lab.live())::probeRoles);
    }

    /** Whether all the other turtles name one leader, and it is one of them. */
    public static Question<Boolean> isAgreedOnWithout(NodeSpec lost) {
        return Question.about("whether the others agree on another leader than " + lost.name())
                .answeredBy(actor -> agree(probe(RunTheLab.as(actor).lab()), lost));
    }

    private static boolean agree(LabStatus status, NodeSpec lost) {
        var leader = status.leader()
                .filter(it -> !it.node().equals(lost))
                .flatMap(NodeReport::status)
                .map(NodeStatus::memberId);
        return leader.isPresent()
                && status.split().isEmpty()
                && status.reports().stream()
                        .filter(it -> !it.node().equals(lost))
                        .allMatch(it -> it.status().map(NodeStatus::leader).equals(leader));
    }
}
