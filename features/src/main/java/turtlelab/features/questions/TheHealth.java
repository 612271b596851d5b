package turtlelab.features.questions;

import java.util.ArrayList;
import java.util.List;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Question;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeHealth;

/** Questions about the health of nodes, as clients see it. */
public final class TheHealth {

    private TheHealth() {}

    public static Question<NodeHealth> of(NodeSpec turtle) {
        return Question.about("the health of " + turtle.name()).answeredBy(actor -> health(actor, turtle));
    }

    /** No node of a split lab is healthy, since clients get different data from each. */
    private static NodeHealth health(Actor actor, NodeSpec turtle) {
        var probe = new ClusterProbe(RunTheLab.as(actor).lab().live());
        var report = probe.probe(turtle);
        return report.isHealthy() && Waits.get(probe::probeRoles).split().isPresent()
                ? NodeHealth.UNHEALTHY
                : report.health();
    }

    /** The verdict on the whole cluster, in the words of {@code etcdctl cluster-health}. */
    public static Question<String> ofCluster() {
        return Question.about("the health of the cluster").answeredBy(TheHealth::summarize);
    }

    private static String summarize(Actor actor) {
        var status = Waits.get(RunTheLab.as(actor).lab()::probe);
        if (status.isHealthy()) {
            return "cluster is healthy";
        }
        return status.hasHealthyQuorum() ? "cluster is degraded" : "cluster is unhealthy";
    }

    /** The commands of the repair that {@code labctl status} prints. */
    public static Question<List<String>> advisedCommands() {
        return Question.about("the commands that labctl status advises").answeredBy(actor -> {
            var lab = RunTheLab.as(actor).lab();
            var status = Waits.get(lab::probe);
            var diagnosis =
                    status.isFlawless() ? LabDiagnosis.NONE : lab.provider().diagnose(status);
            return diagnosis.plan().stream()
                    .map(it -> "labctl " + String.join(" ", it.command()))
                    .toList();
        });
    }

    /** The nodes and other members that are not healthy, and whether they form separate clusters. */
    public static Question<List<String>> unhealthyNodes() {
        return Question.about("the turtles that are not healthy").answeredBy(TheHealth::problems);
    }

    private static List<String> problems(Actor actor) {
        var status = Waits.get(RunTheLab.as(actor).lab()::probe);
        var problems = new ArrayList<String>();
        status.split().ifPresent(it -> problems.add(it.cause()));
        for (var report : status.reports()) {
            if (!report.isHealthy()) {
                problems.add(report.node().name() + ": " + report.reason());
            }
        }
        status.otherMembers().forEach(it -> it.problem().ifPresent(problems::add));
        return problems;
    }
}
