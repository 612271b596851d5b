package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;

/**
 * A cause with its evidence.
 *
 * @param isProblem false for what is only worth knowing, such as a node that the user has stopped
 * @param node empty if it concerns the whole lab
 * @param subjects the flags, certificates, addresses or member that a repair must name
 * @param details lines that follow the evidence; they may quote keys and values, so a bug report leaves them out
 */
public record Finding(
        Cause cause,
        boolean isProblem,
        Optional<NodeSpec> node,
        String evidence,
        List<String> subjects,
        List<String> details) {

    static Finding of(Cause cause, String evidence) {
        return new Finding(cause, true, Optional.empty(), evidence, List.of(), List.of());
    }

    static Finding of(Cause cause, NodeSpec node, String evidence) {
        return new Finding(cause, true, Optional.of(node), evidence, List.of(), List.of());
    }

    Finding asNote() {
        return new Finding(cause, false, node, evidence, subjects, details);
    }

    Finding about(List<String> others) {
        return new Finding(cause, isProblem, node, evidence, others, details);
    }

    Finding withDetails(List<String> lines) {
        return new Finding(cause, isProblem, node, evidence, subjects, lines);
    }

    public boolean concerns(NodeSpec other) {
        return node.equals(Optional.of(other));
    }

    /** One line, which begins with the node's name if there is one. */
    public String describe() {
        return node.map(it -> it.name() + ": ").orElse("") + evidence;
    }

    /** That line, and the indented details. */
    public List<String> describeInFull() {
        return Stream.concat(Stream.of(describe()), details.stream().map(it -> "  " + it))
                .toList();
    }
}
