package turtlelab.features.lab;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Waits;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeRace;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;

/**
 * One user's requests to a lab's v3 JSON gateway.
 *
 * @param login empty for an anonymous user
 */
public record ClusterRequests(LiveLab live, Optional<Login> login) {
    /** Long enough for an election. */
    public static final Duration TIMEOUT = TestTimeouts.ofSeconds(10);

    /** For one request to one node, unless the driver allows more. */
    private static final Duration ATTEMPT_TIMEOUT = TestTimeouts.ofSeconds(2);

    private static final Pattern DENIED = Pattern.compile("permission denied|authentication (is on|failed)");

    /** Whether a failure's reason is a missing permission or a failed login. */
    public static boolean isDenial(String reason) {
        return DENIED.matcher(reason).find();
    }

    /**
     * A client for one node.
     *
     * @throws LabException if the lab has no such node
     */
    public NodeClient at(NodeSpec node) {
        return at(node, Collections.max(List.of(ATTEMPT_TIMEOUT, live.driver().requestTimeout())));
    }

    private NodeClient at(NodeSpec node, Duration timeout) {
        return new NodeClient(new ClientConfig(
                List.of(live.endpoint(live.spec().node(node.name()))),
                ClientCredentials.of(live.tls(CertSubject.CLIENT_NO_CN), login),
                timeout,
                live::route));
    }

    /** Tries an idempotent request on each node in turn, until it succeeds or is denied. */
    public <T> NodeResult<T> retry(Duration limit, Function<NodeClient, NodeResult<T>> request) {
        var last = new AtomicReference<NodeResult<T>>(new NodeResult.Failure<>("no node"));
        Predicate<NodeSpec> isSettledBy = node -> {
            var result = request.apply(at(node));
            last.set(result);
            return isSettled(result);
        };
        var _ = Waits.until(limit, () -> live.spec().nodes().stream().anyMatch(isSettledBy));
        return Objects.requireNonNull(last.get());
    }

    /**
     * Sends a request without effect to all nodes at once, so that a node that hangs costs no time.
     * It is repeated until one succeeds or denies it.
     */
    public <T> NodeResult<T> race(Duration limit, Function<NodeClient, NodeResult<T>> request) {
        var last = new AtomicReference<NodeResult<T>>();
        var _ = Waits.until(limit, () -> {
            var nodes = live.spec().nodes().stream().map(this::at).toList();
            var result = Waits.get(() -> NodeRace.run(nodes, request, ClusterRequests::isSettled, TIMEOUT));
            last.set(result);
            return isSettled(result);
        });
        return Objects.requireNonNull(last.get());
    }

    private static boolean isSettled(NodeResult<?> result) {
        return !(result instanceof NodeResult.Failure<?>(var why)) || isDenial(why);
    }

    /** Sends an idempotent request that must succeed. */
    public <T> T call(NodeClient.Request<T> request) {
        return expect(retry(TIMEOUT, it -> it.call(request)));
    }

    /** The same for a request without a result. */
    public void update(NodeClient.Update request) {
        var _ = expect(retry(TIMEOUT, it -> it.update(request)));
    }

    /** Sends a request that must succeed to a healthy node, at most once. */
    public <T> T callOnce(NodeClient.Request<T> request) {
        return expect(at(healthyNode(), TIMEOUT).call(request));
    }

    /** The same for a request without a result. */
    public void updateOnce(NodeClient.Update request) {
        var _ = expect(at(healthyNode(), TIMEOUT).update(request));
    }

    /** Waits for a node that can serve a linearizable read. */
    public NodeSpec healthyNode() {
        return healthyNode(TIMEOUT);
    }

    /** The same with a limit. */
    public NodeSpec healthyNode(Duration limit) {
        var url = expect(race(limit, it -> it.health().map(_ -> it.url())));
        return live.spec().nodes().stream()
                .filter(it -> live.endpoint(it).equals(url))
                .findFirst()
                .orElseThrow();
    }

    /** The number of keys with this prefix. */
    public long count(String prefix) {
        return call(it -> it.keys().read(RangeQuery.ofPrefix(prefix).countOnly()))
                .count();
    }

    /** The store's current revision. */
    public long revision() {
        return call(it -> it.keys().read(RangeQuery.of("\0").countOnly())).revision();
    }

    /** The result's value; a failure fails the step with its reason. */
    public static <T> T expect(NodeResult<T> result) {
        return switch (result) {
            case NodeResult.Success<T>(var value) -> value;
            case NodeResult.Failure<T>(var why) -> throw new AssertionError("the request failed: " + why);
        };
    }
}
