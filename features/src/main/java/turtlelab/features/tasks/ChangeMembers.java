package turtlelab.features.tasks;

import java.time.Duration;
import java.util.List;
import net.serenitybdd.screenplay.Performable;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.lab.ScenarioLab;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.provider.NodeOperator;
import turtlelab.labctl.render.ProgressReporter;

/** Tasks that add, replace, remove and wipe members. */
public final class ChangeMembers {
    /** After a membership change or failure, the cluster rejects changes for some seconds. */
    private static final Duration ACCEPTED_WITHIN = TestTimeouts.ofSeconds(30);

    private ChangeMembers() {}

    public static Performable byLabctlAdd(NodeSpec turtle) {
        return LabOperation.task("{0} runs labctl add " + turtle.name(), lab -> lab.add(turtle));
    }

    public static Performable byLabctlRemove(NodeSpec turtle) {
        return change("runs labctl remove", "removed", turtle, (lab, _) -> lab.remove(turtle));
    }

    public static Performable byLabctlReplace(NodeSpec turtle) {
        return change("runs labctl replace", "replaced", turtle, (lab, _) -> {
            lab.expectExit(turtle);
            lab.provider().replace(List.of(lab.known(turtle)));
        });
    }

    public static Performable byAdding(NodeSpec turtle) {
        return change(
                "adds the member",
                "member added",
                turtle,
                (_, node) -> node.member().add(false));
    }

    public static Performable byAddingALearner(NodeSpec turtle) {
        return change(
                "adds the learner",
                "learner added",
                turtle,
                (_, node) -> node.member().add(true));
    }

    public static Performable byPromoting(NodeSpec turtle) {
        return change(
                "promotes",
                "learner promoted",
                turtle,
                (_, node) -> node.member().promote());
    }

    public static Performable byStarting(NodeSpec turtle) {
        return change("starts the new member", "started", turtle, (lab, node) -> {
            lab.prepareIfNew(turtle);
            node.member().join();
        });
    }

    public static Performable byRemoving(NodeSpec turtle) {
        return change("removes the member", "member removed", turtle, (lab, node) -> {
            lab.expectExit(turtle);
            node.member().remove();
        });
    }

    /** Stops a node that is no longer a member, and removes it from the lab. */
    public static Performable byDeleting(NodeSpec turtle) {
        return LabOperation.task("{0} deletes the node " + turtle.name(), lab -> {
            if (lab.turtles().contains(turtle)) {
                lab.delete(turtle);
            }
        });
    }

    /** Deletes the node's data, and gives it the settings of a new cluster's member. */
    public static Performable byWiping(NodeSpec turtle) {
        return change("wipes the disk of", "wiped", turtle, (lab, node) -> {
            node.wipe();
            node.provision(
                    BootstrapConfig.newCluster(lab.live().spec(), lab.live().driver()));
        });
    }

    public static Performable byForgetting(NodeSpec turtle) {
        return LabOperation.task(
                "{0} deletes the data and settings of " + turtle.name(),
                lab -> lab.provider().node(turtle).wipe());
    }

    /** Starts a node that is expected to fail, without waiting for its health. */
    public static Performable byLaunching(NodeSpec turtle) {
        return LabOperation.task(
                "{0} starts " + turtle.name(),
                lab -> lab.provider().node(turtle).launch());
    }

    private interface Change {
        void apply(ScenarioLab lab, NodeOperator node) throws InterruptedException;
    }

    private static Performable change(String title, String event, NodeSpec turtle, Change change) {
        return LabOperation.task("{0} " + title + " " + turtle.name(), lab -> {
            try {
                change.apply(lab, new LabProvider(lab.live(), ProgressReporter.silent(), ACCEPTED_WITHIN).node(turtle));
            } catch (LabException e) {
                throw new AssertionError(e.getMessage(), e);
            }
            lab.timeline().add(event + ": " + turtle.name());
        });
    }
}
