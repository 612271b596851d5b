package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;

/**
 * A cause with its evidence.
 *
 * @param isProblem false for what is only worth knowing, such as a node that the user has stopped
 * @param node empty if it concerns the whole lab
 * @param subjects the flags, certificates, addresses or member that a repair must name
 */
public record Finding(Cause cause, boolean isProblem, Optional<NodeSpec> node, String evidence, List<String> subjects) {

    static Finding of(Cause cause, String evidence) {
        return new Finding(cause, true, Optional.empty(), evidence, List.of());
    }

    static Finding of(Cause cause, NodeSpec node, String evidence) {
        return new Finding(cause, true, Optional.of(node), evidence, List.of());
    }

    Finding asNote() {
        return new Finding(cause, false, node, evidence, subjects);
    }

    Finding about(List<String> others) {
        return new Finding(cause, isProblem, node, evidence, others);
    }

    public boolean concerns(NodeSpec other) {
        return node.equals(Optional.of(other));
    }

    /** One line, which begins with the node's name if there is one. */
    public String describe() {
        return node.map(it -> it.name() + ": ").orElse("") + evidence;
    }
}
