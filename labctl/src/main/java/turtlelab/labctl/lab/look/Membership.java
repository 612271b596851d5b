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
 * Who belongs to the cluster, as one of its members tells at its peer port: also before anybody
 * leads. A lab's nodes and its cluster's members are the same only until somebody changes one.
 */
public record Membership(LiveLab lab, NodeSpec witness, List<Member> members) {

    static final String ESTRANGED = "it belongs to another cluster";

    private static final Duration LIMIT = Duration.ofSeconds(1);

    public Membership {
        members = List.copyOf(members);
    }

    /** As this node knows it; empty when it does not tell. */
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

    /** That the node was founded apart from the witness; empty when it was not, or does not say. */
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

    /** What cures a node that another one knows a cluster without; empty when it is a member. */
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
     * That too few members run for one of them to lead; empty when they are a quorum.
     *
     * @param running nodes of the lab; of members that are none it is asked whether they run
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

    /** The same for so many that run, of so many that have a vote. */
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

    /** By its name; one that has not told it yet is known by its URL, with address or host name. */
    private boolean is(Member member, NodeSpec node) {
        return member.name().equals(node.name())
                || member.peerUrls().contains(lab.urls(node).peer())
                || member.peerUrls().stream().anyMatch(it -> it.contains("/" + node.name() + "."));
    }

    /** What is wrong with a node that is no member, and what cures it. */
    static String complaint(NodeSpec node) {
        return "it is no member of the cluster: run `labctl replace %s`".formatted(node.name());
    }
}
