package turtlelab.features.questions;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import net.serenitybdd.screenplay.Question;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.labctl.lab.status.NodeReport;

/** Questions about the leader, as the nodes report it. */
public final class TheLeader {

    private TheLeader() {}

    /** The node that reports itself as leader in the latest term. */
    public static Optional<NodeSpec> of(ScenarioLab lab) {
        return lab.turtles().stream()
                .map(turtle -> NodeReport.of(lab.live(), turtle))
                .filter(NodeReport::isLeader)
                .max(Comparator.comparingLong(it -> it.status().orElseThrow().term()))
                .map(NodeReport::node);
    }

    /** Whether all the other turtles name one leader, and it is one of them. */
    public static Question<Boolean> isAgreedOnWithout(NodeSpec lost) {
        return Question.about("the others agree on a new leader")
                .answeredBy(
                        actor -> {
                            var lab = RunTheLab.as(actor).lab();
                            return agree(statusOfOthers(lab, lost));
                        });
    }

    private static List<Optional<NodeStatus>> statusOfOthers(ScenarioLab lab, NodeSpec lost) {
        return lab.turtles().stream()
                .filter(turtle -> !turtle.equals(lost))
                .map(turtle -> NodeReport.of(lab.live(), turtle).status())
                .toList();
    }

    private static boolean agree(List<Optional<NodeStatus>> others) {
        var leaders =
                others.stream()
                        .map(it -> it.map(NodeStatus::leader).orElse(0L))
                        .distinct()
                        .toList();
        return leaders.size() == 1
                && others.stream().anyMatch(it -> it.filter(NodeStatus::isLeader).isPresent());
    }
}
