package turtlelab.features.stage;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.ctl.client.V2MemberInfo;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A helper that changes the membership of the running cluster.
 */
public final class MembershipFixture {

    private static final Duration ACCEPTED_WITHIN = ScenarioTimeouts.ofSeconds(30);
    private static final Duration HEALTHY_WITHIN = ScenarioTimeouts.ofSeconds(60);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private final ScenarioLab lab;
    private final LiveLab live;

    public MembershipFixture(ScenarioLab lab) {
        this.lab = lab;
        this.live = lab.live();
    }

    /** Adds turtles one at a time, each healthy before the next. */
    void growTo(int turtles) throws InterruptedException {
        while (lab.turtles().size() < turtles) {
            var newcomer = lab.turtle("turtle" + (lab.turtles().size() + 1));
            add(newcomer);
            start(newcomer);
            new StartAction(live, ProgressReporter.silent(), HEALTHY_WITHIN).run(lab.turtles());
        }
        lab.setShape(new ScenarioLab.Shape(turtles, true));
    }

    /** Makes the turtle a member, though it does not run yet. */
    public void add(NodeSpec turtle) throws InterruptedException {
        var url = live.urls(turtle).peer();
        change(client -> client.addMember(url));
    }

    /**
 * Adds the node as a learner, without starting it.
 */
    public void addLearner(NodeSpec turtle) throws InterruptedException {
        var url = live.urls(turtle).peer();
        change(client -> client.addLearner(url));
    }

    /**
 * Promotes the learner once it has caught up.
 */
    public void promote(NodeSpec turtle) throws InterruptedException {
        var id = id(turtle);
        change(client -> client.promoteMember(id));
    }

    /** Takes the turtle out of the membership. */
    public void remove(NodeSpec turtle) throws InterruptedException {
        var id = id(turtle);
        change(client -> client.removeMember(id));
    }

    private String id(NodeSpec turtle) {
        var url = live.urls(turtle).peer();
        return lab.members().stream()
                .filter(it -> it.name().equals(turtle.name()) || it.peerUrls().contains(url))
                .map(V2MemberInfo::id)
                .findFirst()
                .orElseThrow();
    }

    /**
 * Retries: after a membership change or failure the cluster rejects changes for some seconds.
 */
    private void change(Function<NodeClient, NodeResult<?>> change) throws InterruptedException {
        lab.setShape(ScenarioLab.Shape.CHANGED);
        var client = live.client(lab.turtles().getFirst());
        var last = new AtomicReference<Object>("");
        boolean accepted =
                Deadline.in(ACCEPTED_WITHIN, live.time())
                        .await(
                                RETRY_INTERVAL,
                                () -> {
                                    var answer = change.apply(client);
                                    last.set(answer);
                                    return answer.toOptional().isPresent();
                                });
        if (!accepted) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE, "the membership stays as it is: " + last.get());
        }
    }

    /**
 * Starts a node that is already a member, with the cluster's member list.
 */
    public void start(NodeSpec turtle) throws InterruptedException {
        var cluster =
                lab.members().stream()
                        .map(member -> entry(member, turtle))
                        .collect(Collectors.joining(","));
        lab.emptyMachineOf(turtle);
        live.createJoining(turtle, cluster);
        live.launch(turtle);
    }

    private static String entry(V2MemberInfo member, NodeSpec newcomer) {
        var name = member.isStarted() ? member.name() : newcomer.name();
        return name + "=" + member.peerUrls().getFirst();
    }

    /** Throws away the turtle's disk, as if its machine had been replaced. */
    public void wipe(NodeSpec turtle) {
        live.wipe(turtle);
        live.provision(turtle, BootstrapConfig.newCluster(live.lab(), live.driver()));
    }

    /** Throws away the turtle's disk and its settings: nothing is left of it. */
    public void forget(NodeSpec turtle) {
        live.wipe(turtle);
    }
}
