package turtlelab.features.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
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
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Waits;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.client.NodeClient;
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

    private static final Pattern DENIED =
            Pattern.compile("permission denied|authentication (is on|failed)");

    /** Encodes a key or value for the gateway. */
    public static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** The encoded end of the range of keys with this prefix. No UTF-8 byte is 0xff. */
    public static String prefixEnd(String prefix) {
        if (prefix.isEmpty()) {
            return base64("\0");
        }
        var bytes = prefix.getBytes(UTF_8);
        bytes[bytes.length - 1]++;
        return Base64.getEncoder().encodeToString(bytes);
    }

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
        return at(node, live.driver().requestTimeout());
    }

    private NodeClient at(NodeSpec node, Duration timeout) {
        return new NodeClient(
                new ClientConfig(
                        List.of(live.endpoint(live.lab().node(node.name()))),
                        ClientCredentials.of(live.tls(CertSubject.CLIENT_NO_CN), login),
                        timeout,
                        live::route));
    }

    /** Tries an idempotent request on each node in turn, until it succeeds or is denied. */
    public <T> NodeResult<T> retry(Duration limit, Function<NodeClient, NodeResult<T>> request) {
        var last = new AtomicReference<NodeResult<T>>(new NodeResult.Failure<>("no node"));
        Predicate<NodeSpec> isSettledBy =
                node -> {
                    var result = request.apply(at(node));
                    last.set(result);
                    return !(result instanceof NodeResult.Failure<T>(var why)) || isDenial(why);
                };
        var _ = Waits.until(limit, () -> live.lab().nodes().stream().anyMatch(isSettledBy));
        return Objects.requireNonNull(last.get());
    }

    /** Sends an idempotent request that must succeed. */
    public JsonNode call(String path, Map<String, ?> body) {
        return expect(retry(TIMEOUT, it -> it.call(path, body, json -> json)));
    }

    /** Sends a request that must succeed to a healthy node, at most once. */
    public JsonNode callOnce(String path, Map<String, ?> body) {
        return expect(at(healthyNode(), TIMEOUT).call(path, body, json -> json));
    }

    /** Waits for a node that can serve a linearizable read. */
    public NodeSpec healthyNode() {
        var url = expect(retry(TIMEOUT, it -> it.health().map(_ -> it.url())));
        return live.lab().nodes().stream()
                .filter(it -> live.endpoint(it).equals(url))
                .findFirst()
                .orElseThrow();
    }

    /** The number of keys with this prefix. */
    public long count(String prefix) {
        var start = base64(prefix.isEmpty() ? "\0" : prefix);
        var range = Map.of("key", start, "range_end", prefixEnd(prefix), "count_only", true);
        return call("/v3/kv/range", range).path("count").asLong();
    }

    /** The store's current revision. */
    public long revision() {
        var range = Map.of("key", base64("\0"), "count_only", true); // linearizable
        return call("/v3/kv/range", range).at("/header/revision").asLong();
    }

    /** The result's value; a failure fails the step with its reason. */
    public static <T> T expect(NodeResult<T> result) {
        return switch (result) {
            case NodeResult.Success<T>(var value) -> value;
            case NodeResult.Failure<T>(var why) ->
                    throw new AssertionError("the request failed: " + why);
        };
    }
}
