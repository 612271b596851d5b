package turtlelab.labctl.lab.status;

import java.util.List;
import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;

/**
 * One entry of the cluster's member list, with the state of whatever runs it.
 *
 * @param node the lab's node for this member; empty if it has none
 * @param status present only if the response came from this very member
 * @param correctPeerUrl the URL of its node, if the list has another one
 */
public record MemberReport(
        RemoteMember member,
        Optional<NodeSpec> node,
        NodeHealth health,
        Optional<NodeStatus> status,
        Optional<String> correctPeerUrl) {
    /** The name of its node, or else the name that it has published, or else its ID. */
    public String name() {
        return node.map(NodeSpec::name).orElse(member.name().isEmpty() ? member.hex() : member.name());
    }

    public boolean isVoter() {
        return !member.learner();
    }

    public boolean isHealthy() {
        return health == NodeHealth.HEALTHY;
    }

    /**
     * Whether it is listed with the name of another of these nodes. A node on a copy of its data publishes a name and
     * client URLs for it, which stay until the member's own node restarts.
     */
    public boolean isMisnamed(List<NodeSpec> nodes) {
        return isHealthy()
                && !name().equals(member.name())
                && nodes.stream().anyMatch(it -> it.name().equals(member.name()));
    }

    /** Its role in a word. */
    public String role() {
        return status.map(NodeReport::role).orElse(isVoter() ? "voter" : "learner");
    }

    /** What is wrong with the entry itself, which no report of a node shows. */
    public Optional<String> problem() {
        var urls = String.join(",", member.peerUrls());
        if (correctPeerUrl.isPresent()) {
            return Optional.of("%s: the member list has the peer URL %s, but it listens at %s"
                    .formatted(name(), urls, correctPeerUrl.get()));
        }
        if (node.isPresent() || isHealthy()) {
            return Optional.empty();
        }
        var state = member.started()
                ? "is %s, and is not a node of this lab".formatted(health)
                : "was added, but has never started";
        return Optional.of("member %s at %s %s%s"
                .formatted(member.hex(), urls, state, isVoter() ? "; it counts toward the quorum" : ""));
    }
}
