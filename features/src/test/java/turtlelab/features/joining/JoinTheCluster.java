package turtlelab.features.joining;

import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.Performable;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinResult;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.tasks.LabOperation;

/** Tasks in which a node adds itself to the cluster or is rejected. */
public final class JoinTheCluster {

    private JoinTheCluster() {}

    /** Joins, starts and is promoted. */
    public static Performable as(NodeSpec turtle, String strategy) {
        return LabOperation.task("{0} lets %s join by %s".formatted(turtle.name(), strategy), lab -> {
            var newcomer = new JoiningNode(lab);
            var result = newcomer.join(turtle, strategy, JoinRequest.ANY_SIZE);
            if (!(result instanceof JoinResult.Join joined)) {
                throw new AssertionError("it does not join: " + result);
            }
            newcomer.start(turtle, joined);
        });
    }

    /** Tries to join, and is expected to be refused. */
    public static Attempt expectingRejection(NodeSpec turtle, String strategy, int maxMembers) {
        return new Attempt(turtle, strategy, maxMembers);
    }

    /** An attempt to join. */
    public record Attempt(NodeSpec turtle, String strategy, int maxMembers) {

        /** Keeps the reason under this name. */
        public Performable remembering(String what) {
            return net.serenitybdd.screenplay.Task.where(
                    "{0} lets %s try to join by %s".formatted(turtle.name(), strategy),
                    actor -> actor.remember(what, refusal(actor)));
        }

        private String refusal(Actor actor) {
            try {
                var newcomer = new JoiningNode(RunTheLab.as(actor).lab());
                return newcomer.join(turtle, strategy, maxMembers) instanceof JoinResult.Refused(var _, var reason)
                        ? reason
                        : "it was not refused";
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }
}
