package turtlelab.features.lab;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.etcdctl.client.V2MemberInfo;
import turtlelab.features.base.Waits;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbering;

/** A helper that changes the membership of a scenario's cluster one step at a time. */
public final class MembershipEditor {

    /** After a membership change or failure, the cluster rejects changes for some seconds. */
    private static final Duration ACCEPTED_WITHIN = TestTimeouts.ofSeconds(30);

    private final ScenarioLab lab;
    private final LiveLab live;

    public MembershipEditor(ScenarioLab lab) {
        this.lab = lab;
        this.live = lab.live();
    }

    /** Adds nodes one at a time, each healthy before the next. */
    void growTo(int turtles) throws InterruptedException {
        lab.changeForGood("adding members");
        while (lab.turtles().size() < turtles) {
            var node = NodeNumbering.next(lab.turtles());
            add(node);
            start(node);
            lab.start(lab.turtles());
        }
        lab.markAsGrown();
    }

    /** Adds the node as a voter, without starting it. */
    public void add(NodeSpec turtle) {
        var url = live.urls(turtle).peer();
        change(
                "member added: " + turtle.name(),
                it -> it.addMember(url),
                it -> it.members().map(all -> has(all, url)));
    }

    /** Adds the node as a learner, without starting it. */
    public void addLearner(NodeSpec turtle) {
        var url = live.urls(turtle).peer();
        change(
                "learner added: " + turtle.name(),
                it -> it.addLearner(url),
                it -> it.learners().map(all -> has(all, url)));
    }

    /** Promotes the learner once it has caught up. */
    public void promote(NodeSpec turtle) {
        var id = id(turtle);
        var url = live.urls(turtle).peer();
        change(
                "learner promoted: " + turtle.name(),
                it -> it.promoteMember(id),
                it -> it.learners().map(all -> !has(all, url)));
    }

    public void remove(NodeSpec turtle) {
        var id = id(turtle);
        var url = live.urls(turtle).peer();
        change(
                "member removed: " + turtle.name(),
                it -> it.removeMember(id),
                it -> it.members().map(all -> !has(all, url)));
    }

    private static boolean has(List<V2MemberInfo> members, String peerUrl) {
        return members.stream().anyMatch(it -> it.peerUrls().contains(peerUrl));
    }

    private String id(NodeSpec turtle) {
        var url = live.urls(turtle).peer();
        return lab.members().stream()
                .filter(it -> it.name().equals(turtle.name()) || it.peerUrls().contains(url))
                .map(V2MemberInfo::id)
                .findFirst()
                .orElseThrow(() -> new AssertionError(turtle.name() + " is not a member"));
    }

    /**
     * A failed request may have been applied, and then a retry fails too, so it checks the result.
     */
    private void change(
            String event,
            Function<NodeClient, NodeResult<?>> request,
            Function<NodeClient, NodeResult<Boolean>> isApplied) {
        Function<NodeClient, NodeResult<Boolean>> attempt =
                node -> {
                    var result = request.apply(node).map(_ -> true);
                    boolean succeeded =
                            result.toOptional()
                                    .or(() -> isApplied.apply(node).toOptional())
                                    .orElse(false);
                    return succeeded ? new NodeResult.Success<>(true) : result;
                };
        var _ = ClusterRequests.expect(lab.operator().retry(ACCEPTED_WITHIN, attempt));
        lab.timeline().add(event);
    }

    /** Starts a node that is already a member, with the cluster's member list. */
    public void start(NodeSpec turtle) throws InterruptedException {
        var url = live.urls(turtle).peer();
        if (!Waits.until(ClusterRequests.TIMEOUT, () -> has(lab.members(), url))) { // lists may lag
            throw new AssertionError(turtle.name() + " is not a member: add it first");
        }
        var cluster =
                lab.members().stream()
                        .map(member -> entry(member, turtle))
                        .collect(Collectors.joining(","));
        if (!lab.turtles().contains(turtle)) {
            lab.site().prepareNewNode(turtle);
        }
        live.createJoining(turtle, cluster);
        live.launch(turtle);
        lab.timeline().add("started: " + turtle.name());
    }

    private static String entry(V2MemberInfo member, NodeSpec newcomer) {
        var name = member.isStarted() ? member.name() : newcomer.name();
        return name + "=" + member.peerUrls().getFirst();
    }

    /** Deletes the node's data, and gives it the settings of a new cluster's member. */
    public void wipe(NodeSpec turtle) {
        live.wipe(turtle);
        live.provision(turtle, BootstrapConfig.newCluster(live.lab(), live.driver()));
        lab.timeline().add("wiped: " + turtle.name());
    }
}
