package turtlelab.labctl.lab.status;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.PeerPortClient;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;

/**
 * The cluster's member list as one member reports it on its peer port, which works without a
 * leader. It may differ from the lab's nodes.
 */
public record LabMembership(LiveLab lab, NodeSpec source, List<RemoteMember> members) {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    public LabMembership {
        members = List.copyOf(members);
    }

    /** The membership according to this node; empty if it does not report one. */
    public static Optional<LabMembership> fetch(LiveLab lab, NodeSpec source) {
        if (lab.isDisplaced(source)) {
            return Optional.empty();
        }
        return port(lab, source)
                .members()
                .filter(members -> !members.isEmpty())
                .map(members -> new LabMembership(lab, source, members));
    }

    /** From the client API of a voter; throws {@link LabException} when that fails. */
    public static LabMembership require(LiveLab lab, NodeSpec source) {
        return new LabMembership(
                lab, source, lab.client(source).call(GatewayCluster::members).orThrow());
    }

    /** A client of the node's peer port. */
    public static PeerPortClient port(LiveLab lab, NodeSpec node) {
        var url = lab.endpoint(node, lab.placement(node).peer());
        return new PeerPortClient(url, TIMEOUT, lab.tls(CertSubject.LABCTL_PEER));
    }

    /** The node's cluster ID, which its peer port tells even without a leader. */
    public static Optional<String> fetchClusterId(LiveLab lab, NodeSpec node) {
        try {
            return Optional.of(port(lab, node).clusterId());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** An error if the node's cluster ID differs from the source's; empty if equal or unknown. */
    Optional<String> clusterMismatch(NodeSpec node) {
        var its = fetchClusterId(lab, node);
        var ours = fetchClusterId(lab, source);
        if (its.isEmpty() || ours.isEmpty() || its.equals(ours)) {
            return Optional.empty();
        }
        return Optional.of(
                "%s, %s, and %s to %s".formatted(Symptom.OTHER_CLUSTER.text(), its.get(), source.name(), ours.get()));
    }

    /**
     * The fix for a node that is missing from another node's member list; empty if it is a member.
     */
    public static Optional<String> nonMemberFix(LiveLab lab, NodeSpec node) {
        return lab.spec().nodes().stream()
                .filter(other -> !other.equals(node))
                .flatMap(other -> fetch(lab, other).stream())
                .filter(known -> !known.has(node))
                .findFirst()
                .map(_ -> nonMemberError(node));
    }

    /** Whether the node is a member. */
    public boolean has(NodeSpec node) {
        return members.stream().anyMatch(member -> matches(member, node));
    }

    /**
     * A message if too few voters run to elect a leader; empty if they form a quorum.
     *
     * @param running the running nodes of the lab; members outside the lab are probed
     */
    public Optional<String> quorumShortfall(List<NodeSpec> running) {
        return quorumShortfall(runningVoters(running).size(), voters().size());
    }

    public List<RemoteMember> voters() {
        return members.stream().filter(member -> !member.learner()).toList();
    }

    public boolean isVoter(NodeSpec node) {
        return voters().stream().anyMatch(member -> matches(member, node));
    }

    /**
     * The names of the voters among these nodes, and the IDs of responding voters outside the lab.
     */
    public List<String> runningVoters(List<NodeSpec> running) {
        var outside = voters().stream()
                .filter(it -> !isAmong(it, lab.spec().nodes()) && responds(it))
                .map(it -> Long.toHexString(it.id()));
        return Stream.concat(running.stream().filter(this::isVoter).map(NodeSpec::name), outside)
                .toList();
    }

    /** The input of the quorum guard, given the nodes that vote. */
    public Voters count(List<NodeSpec> voting) {
        int started = (int) voters().stream().filter(it -> !it.name().isEmpty()).count();
        return new Voters(
                started, voters().size() - started, runningVoters(voting).size());
    }

    /** The same for the given numbers of running and total voters. */
    public static Optional<String> quorumShortfall(long up, int voters) {
        return up >= Voters.quorum(voters)
                ? Optional.empty()
                : Optional.of("%d of %d members run; a quorum needs %d".formatted(up, voters, Voters.quorum(voters)));
    }

    private boolean isAmong(RemoteMember member, List<NodeSpec> nodes) {
        return nodes.stream().anyMatch(node -> matches(member, node));
    }

    private boolean responds(RemoteMember member) {
        return member.peerUrls().stream()
                .map(lab::route)
                .anyMatch(url -> new PeerPortClient(url, TIMEOUT, lab.tls(CertSubject.LABCTL_PEER))
                        .members()
                        .isPresent());
    }

    private boolean matches(RemoteMember member, NodeSpec node) {
        return nodeOf(member).equals(Optional.of(node));
    }

    /** The member that this node is meant to run. */
    public Optional<RemoteMember> memberOf(NodeSpec node) {
        return members.stream().filter(it -> matches(it, node)).findFirst();
    }

    /**
     * The node that is meant to run this member. The peer URL decides, since a node on copied data publishes its name
     * for another member. A member that is listed at no node's URL is matched by its name.
     */
    public Optional<NodeSpec> nodeOf(RemoteMember member) {
        if (members.size() == 1 && member.name().equals(source.name())) {
            return Optional.of(source);
        }
        var nodes = lab.spec().nodes();
        // After a wrong edit, the settings of two nodes can have the same URL.
        var byUrl = nodes.stream()
                .filter(it -> isListedAt(member, it))
                .max(Comparator.comparing(it -> it.name().equals(member.name())));
        if (byUrl.isPresent()) {
            return byUrl;
        }
        return nodes.stream()
                .filter(it -> it.name().equals(member.name()))
                .filter(it -> members.stream().noneMatch(other -> isListedAt(other, it)))
                .findFirst();
    }

    /** A node that was found by DNS has its host name in the URL. */
    boolean isListedAt(RemoteMember member, NodeSpec node) {
        return member.peerUrls().contains(lab.urls(node).peer())
                || member.peerUrls().stream().anyMatch(it -> it.contains("/" + node.name() + "."));
    }

    /** The error and the fix for a node that is not a member. */
    static String nonMemberError(NodeSpec node) {
        return "it is not a member of the cluster: run `labctl replace %1$s`, or `labctl remove %1$s`"
                .formatted(node.name());
    }
}
