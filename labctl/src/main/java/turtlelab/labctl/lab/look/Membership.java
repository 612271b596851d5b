package turtlelab.labctl.lab.look;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.cluster.Member;
import turtlelab.join.cluster.PeerPort;
import turtlelab.join.quorum.Voters;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.client.Answer;
import turtlelab.labctl.lab.LiveLab;

/**
 * The cluster's member list as one member reports it on its peer port, which works without a leader. It may differ from the lab's nodes.
 */
public record Membership(LiveLab lab, NodeSpec witness, List<Member> members) {

    static final String ESTRANGED = "it belongs to another cluster";

    private static final Duration LIMIT = Duration.ofSeconds(1);

    public Membership {
        members = List.copyOf(members);
    }

    /**
 * The membership according to this node; empty if it does not report one.
 */
    public static Optional<Membership> by(LiveLab lab, NodeSpec witness) {
        return port(lab, witness)
                .members()
                .filter(members -> !members.isEmpty())
                .map(members -> new Membership(lab, witness, members));
    }

    /** From the client API of a voter; throws {@link LabFailure} when that fails. */
    public static Membership require(LiveLab lab, NodeSpec witness) {
        return switch (lab.client(witness)
                .call(
                        "/v3/cluster/member/list",
                        Map.of(),
                        it -> PeerPort.read(it.path("members"), "ID"))) {
            case Answer.Given<List<Member>>(var members) -> new Membership(lab, witness, members);
            case Answer.Missing<List<Member>>(var why) ->
                    throw new LabFailure(LabFailure.Kind.UNAVAILABLE, why);
        };
    }

    private static PeerPort port(LiveLab lab, NodeSpec node) {
        var url = lab.lab().url(lab.driver().reach(node, lab.lab().ports().peer()));
        return new PeerPort(url, LIMIT, lab.tls(Bearer.VISITOR));
    }

    /**
 * An error if the node's cluster ID differs from the source's; empty if equal or unknown.
 */
    Optional<String> estrangement(NodeSpec node) {
        try {
            var its = port(lab, node).clusterId();
            var ours = port(lab, witness).clusterId();
            return its.equals(ours)
                    ? Optional.empty()
                    : Optional.of(
                            "%s, %s, and %s to %s: see `labctl doctor`"
                                    .formatted(ESTRANGED, its, witness.name(), ours));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
 * The fix for a node that is missing from another node's member list; empty if it is a member.
 */
    public static Optional<String> cure(LiveLab lab, NodeSpec node) {
        return lab.lab().nodes().stream()
                .filter(other -> !other.equals(node))
                .flatMap(other -> by(lab, other).stream())
                .filter(known -> !known.has(node))
                .findFirst()
                .map(_ -> complaint(node));
    }

    /** Whether the node is a member. */
    public boolean has(NodeSpec node) {
        return members.stream().anyMatch(member -> is(member, node));
    }

    /**
 * A message if too few voters run to elect a leader; empty if they form a quorum.
 * @param running the running nodes of the lab; members outside the lab are probed
 */
    public Optional<String> shortage(List<NodeSpec> running) {
        return shortage(runningVoters(running).size(), voters().size());
    }

    public List<Member> voters() {
        return members.stream().filter(member -> !member.learner()).toList();
    }

    public boolean isVoter(NodeSpec node) {
        return voters().stream().anyMatch(member -> is(member, node));
    }

    /**
     * The names of the voters among these nodes, and the IDs of responding voters outside the lab.
     */
    public List<String> runningVoters(List<NodeSpec> running) {
        var outside =
                voters().stream()
                        .filter(it -> !isAmong(it, lab.lab().nodes()) && answers(it))
                        .map(it -> Long.toHexString(it.id()));
        return Stream.concat(running.stream().filter(this::isVoter).map(NodeSpec::name), outside)
                .toList();
    }

    /** The input of the quorum guard, given the lab's healthy nodes. */
    public Voters count(List<NodeSpec> healthy) {
        int started = (int) voters().stream().filter(it -> !it.name().isEmpty()).count();
        return new Voters(started, voters().size() - started, runningVoters(healthy).size());
    }

    /**
 * The same for the given numbers of running and total voters.
 */
    public static Optional<String> shortage(long up, int voters) {
        return up >= Voters.quorum(voters)
                ? Optional.empty()
                : Optional.of(
                        "%d of %d members run; a quorum needs %d"
                                .formatted(up, voters, Voters.quorum(voters)));
    }

    private boolean isAmong(Member member, List<NodeSpec> nodes) {
        return nodes.stream().anyMatch(node -> is(member, node));
    }

    private boolean answers(Member member) {
        return member.peerUrls().stream()
                .map(lab::route)
                .anyMatch(
                        url ->
                                new PeerPort(url, LIMIT, lab.tls(Bearer.VISITOR))
                                        .members()
                                        .isPresent());
    }

    /**
 * Matches by name; a member that has not published one matches by the address or host name in its URL.
 */
    private boolean is(Member member, NodeSpec node) {
        return member.name().equals(node.name())
                || member.peerUrls().contains(lab.urls(node).peer())
                || member.peerUrls().stream().anyMatch(it -> it.contains("/" + node.name() + "."));
    }

    /**
 * The error and the fix for a node that is not a member.
 */
    static String complaint(NodeSpec node) {
        return "it is not a member of the cluster: run `labctl replace %s`".formatted(node.name());
    }
}
