package turtlelab.features.joining;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.membership.join.JoinJournal;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinResult;
import turtlelab.common.membership.join.JoinStrategy;
import turtlelab.common.membership.join.Joiner;
import turtlelab.common.membership.join.LearnerPromotion;
import turtlelab.common.membership.join.MemberSources;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.lab.ScenarioLab;

/** A helper that joins a node to the lab's cluster as {@code labctl join} does. */
public final class JoiningNode {
    private static final Duration PROBE = TestTimeouts.ofSeconds(2);
    private static final Duration DEAD_AFTER = Duration.ofMillis(600);
    private static final Duration PROMOTE_TIMEOUT = TestTimeouts.ofSeconds(40);
    private static final int CLIENT_PORT = 2379;

    private final ScenarioLab lab;

    public JoiningNode(ScenarioLab lab) {
        this.lab = lab;
    }

    /** Adds a member for a node without data, if the strategy allows it. */
    public JoinResult join(NodeSpec turtle, String strategy, int maxMembers) throws InterruptedException {
        lab.changeForGood("joining");
        var request = new JoinRequest(
                new JoinRequest.LocalNode(
                        turtle.name(), List.of(lab.live().urls(turtle).peer()), true, Optional.empty()),
                new JoinRequest.Options(JoinStrategy.parse(strategy).orElseThrow(), true, false),
                new JoinRequest.Limits(maxMembers, CLIENT_PORT, DEAD_AFTER, PROBE),
                ClientCredentials.NONE);
        var seeds = MemberSources.seeds(endpoints());
        return new Joiner(seeds, request, Clock.SYSTEM, new JoinJournal()).run();
    }

    /** Starts the node with the join result, and promotes it once it has caught up. */
    public void start(NodeSpec turtle, JoinResult.Join joined) throws InterruptedException {
        lab.live().createJoining(turtle, joined.initialCluster());
        lab.live().launch(turtle);
        var others = endpoints().stream()
                .filter(url -> !url.equals(lab.live().urls(turtle).client()))
                .toList();
        var why = new LearnerPromotion(new GatewayCluster(others, PROBE), Clock.SYSTEM)
                .await(joined.id(), PROMOTE_TIMEOUT);
        if (why.isPresent()) {
            throw new AssertionError(turtle.name() + " gets no vote: " + why.get());
        }
    }

    private List<String> endpoints() {
        return List.of(lab.live().endpoints().split(","));
    }
}
