package turtlelab.features.tasks;

import net.serenitybdd.screenplay.Performable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.features.fixture.MembershipFixture;
import turtlelab.features.fixture.ScenarioLab;

/** Tasks that add, remove and wipe members. */
public final class ChangeMembers {

    private ChangeMembers() {}

    public static Performable byAdding(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} adds the member " + turtle.name(),
                lab -> new MembershipFixture(lab).add(turtle));
    }

    public static Performable byAddingALearner(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} adds the learner " + turtle.name(),
                lab -> new MembershipFixture(lab).addLearner(turtle));
    }

    public static Performable byPromoting(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} promotes " + turtle.name(), lab -> new MembershipFixture(lab).promote(turtle));
    }

    public static Performable byStarting(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} starts the new member " + turtle.name(),
                lab -> new MembershipFixture(lab).start(turtle));
    }

    public static Performable byRemoving(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} removes the member " + turtle.name(),
                lab -> new MembershipFixture(lab).remove(turtle));
    }

    public static Performable byWiping(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} wipes the disk of " + turtle.name(),
                lab -> new MembershipFixture(lab).wipe(turtle));
    }

    public static Performable byForgetting(NodeSpec turtle) {
        return BreakTheLab.Operation.on(
                "{0} clears away what was left of " + turtle.name(),
                lab -> new MembershipFixture(lab).forget(turtle));
    }

    /** Starts a node that is expected to fail, without waiting for its health. */
    public static Performable byLaunching(NodeSpec turtle) {
        return BreakTheLab.Operation.on("{0} starts " + turtle.name(), lab -> launch(lab, turtle));
    }

    private static void launch(ScenarioLab lab, NodeSpec turtle) {
        try {
            lab.live().launch(turtle);
        } catch (CommandFailedException _) {
            // Under systemd, the launch itself reports that the daemon exited.
        }
    }
}
