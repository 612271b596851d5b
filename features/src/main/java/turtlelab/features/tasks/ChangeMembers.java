package turtlelab.features.tasks;

import net.serenitybdd.screenplay.Performable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.UnitStartException;
import turtlelab.features.lab.MembershipEditor;
import turtlelab.features.lab.ScenarioLab;

/** Tasks that add, remove and wipe members. */
public final class ChangeMembers {

    private ChangeMembers() {}

    public static Performable byAdding(NodeSpec turtle) {
        return LabOperation.task("{0} adds the member " + turtle.name(), lab -> new MembershipEditor(lab).add(turtle));
    }

    public static Performable byAddingALearner(NodeSpec turtle) {
        return LabOperation.task(
                "{0} adds the learner " + turtle.name(), lab -> new MembershipEditor(lab).addLearner(turtle));
    }

    public static Performable byPromoting(NodeSpec turtle) {
        return LabOperation.task("{0} promotes " + turtle.name(), lab -> new MembershipEditor(lab).promote(turtle));
    }

    public static Performable byStarting(NodeSpec turtle) {
        return LabOperation.task(
                "{0} starts the new member " + turtle.name(), lab -> new MembershipEditor(lab).start(turtle));
    }

    public static Performable byRemoving(NodeSpec turtle) {
        return LabOperation.task(
                "{0} removes the member " + turtle.name(), lab -> new MembershipEditor(lab).remove(turtle));
    }

    /** Stops a node that is no longer a member, and removes it from the lab. */
    public static Performable byDeleting(NodeSpec turtle) {
        return LabOperation.task("{0} deletes the node " + turtle.name(), lab -> {
            if (lab.turtles().contains(turtle)) {
                lab.delete(turtle);
            }
        });
    }

    public static Performable byWiping(NodeSpec turtle) {
        return LabOperation.task(
                "{0} wipes the disk of " + turtle.name(), lab -> new MembershipEditor(lab).wipe(turtle));
    }

    public static Performable byForgetting(NodeSpec turtle) {
        return LabOperation.task(
                "{0} deletes the data and settings of " + turtle.name(),
                lab -> lab.live().wipe(turtle));
    }

    /** Starts a node that is expected to fail, without waiting for its health. */
    public static Performable byLaunching(NodeSpec turtle) {
        return LabOperation.task("{0} starts " + turtle.name(), lab -> launch(lab, turtle));
    }

    private static void launch(ScenarioLab lab, NodeSpec turtle) {
        try {
            lab.live().launch(turtle);
        } catch (UnitStartException _) {
            // Under systemd, the launch itself reports that the daemon exited.
        }
    }
}
