package turtlelab.features.lab;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.InitialClusterFormatter;
import turtlelab.common.client.MembershipChanger;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.client.RetryLoop;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Waits;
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
    public void add(NodeSpec turtle) throws InterruptedException {
        change("member added: " + turtle.name(), it -> it.add(peerUrls(turtle), false));
    }

    /** Adds the node as a learner, without starting it. */
    public void addLearner(NodeSpec turtle) throws InterruptedException {
        change("learner added: " + turtle.name(), it -> it.add(peerUrls(turtle), true));
    }

    private List<String> peerUrls(NodeSpec turtle) {
        return List.of(live.urls(turtle).peer());
    }

    /** Promotes the learner once it has caught up. */
    public void promote(NodeSpec turtle) throws InterruptedException {
        change("learner promoted: " + turtle.name(), it -> it.promote(id(turtle)));
    }

    public void remove(NodeSpec turtle) throws InterruptedException {
        lab.expectExit(turtle);
        change("member removed: " + turtle.name(), it -> it.remove(id(turtle)));
    }

    private static boolean has(List<RemoteMember> members, String peerUrl) {
        return members.stream().anyMatch(it -> it.peerUrls().contains(peerUrl));
    }

    private long id(NodeSpec turtle) {
        var url = live.urls(turtle).peer();
        return lab.members().stream()
                .filter(it -> it.name().equals(turtle.name()) || it.peerUrls().contains(url))
                .map(RemoteMember::id)
                .findFirst()
                .orElseThrow(() -> new AssertionError(turtle.name() + " is not a member"));
    }

    private interface Change {
        void apply(MembershipChanger changer) throws IOException, GatewayException, InterruptedException;
    }

    private void change(String event, Change change) throws InterruptedException {
        var retries = RetryLoop.untilDenied(live.time(), ACCEPTED_WITHIN);
        try {
            change.apply(new MembershipChanger(new GatewayCluster(live.clientConfig()), retries));
        } catch (IOException | GatewayException e) {
            throw new AssertionError("the request failed: " + e.getMessage(), e);
        }
        lab.timeline().add(event);
    }

    /** Starts a node that is already a member, with the cluster's member list. */
    public void start(NodeSpec turtle) throws InterruptedException {
        var url = live.urls(turtle).peer();
        if (!Waits.until(ClusterRequests.TIMEOUT, () -> has(lab.members(), url))) { // lists may lag
            throw new AssertionError(turtle.name() + " is not a member: add it first");
        }
        var cluster = InitialClusterFormatter.format(
                lab.members(), it -> it.peerUrls().contains(url), turtle.name());
        if (!lab.turtles().contains(turtle)) {
            lab.site().prepareNewNode(turtle);
        }
        live.createJoining(turtle, cluster);
        live.launch(turtle);
        lab.timeline().add("started: " + turtle.name());
    }

    /** Deletes the node's data, and gives it the settings of a new cluster's member. */
    public void wipe(NodeSpec turtle) {
        live.wipe(turtle);
        live.provision(turtle, BootstrapConfig.newCluster(live.spec(), live.driver()));
        lab.timeline().add("wiped: " + turtle.name());
    }
}
