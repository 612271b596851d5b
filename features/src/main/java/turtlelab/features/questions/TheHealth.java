package turtlelab.features.questions;

import java.util.List;
import net.serenitybdd.screenplay.Question;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeReport;

/** Questions about the health of nodes, as clients see it. */
public final class TheHealth {

    private TheHealth() {}

    public static Question<NodeHealth> of(NodeSpec turtle) {
        return Question.about("the health of " + turtle.name())
                .answeredBy(
                        actor -> NodeReport.of(RunTheLab.as(actor).lab().live(), turtle).health());
    }

    /** The nodes that are not healthy. */
    public static Question<List<String>> unhealthyNodes() {
        return Question.about("the turtles that are not healthy")
                .answeredBy(
                        actor -> {
                            var lab = RunTheLab.as(actor).lab();
                            return lab.turtles().stream()
                                    .map(turtle -> NodeReport.of(lab.live(), turtle))
                                    .filter(report -> !report.isHealthy())
                                    .map(report -> report.node().name() + ": " + report.reason())
                                    .toList();
                        });
    }
}
