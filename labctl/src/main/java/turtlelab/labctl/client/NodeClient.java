package turtlelab.labctl.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import turtlelab.common.base.IoErrors;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsErrors;
import turtlelab.etcdctl.client.V2MemberInfo;

/**
 * An HTTP client of one node, with a timeout and no failover. Works with turtled and etcd 3.4.
 * Thread-safe.
 */
public final class NodeClient {

    private static final JsonMapper JSON = new JsonMapper();
    private static final int OK = 200;
    private static final String NO_USER = "user name is empty";

    private final HttpClient http;
    private final String url;
    private final Duration timeout;
    private final String login;

    /**
     * A client of the node with this client URL.
     *
     * @param http shared by all clients of a program; see {@link #transport}
     * @param timeout the timeout of each request
     */
    public NodeClient(HttpClient http, String url, Duration timeout) {
        this(http, url, timeout, "");
    }

    /** A client that logs in with {@code USER:PASSWORD} when the node requires a user. */
    public NodeClient(HttpClient http, String url, Duration timeout, String login) {
        this.login = login;
        this.http = http;
        this.url = url;
        this.timeout = timeout;
    }

    /** The shared HTTP client: HTTP/1.1, and never through a proxy. */
    public static HttpClient transport() {
        return transport(Tls.NONE);
    }

    /** The shared HTTP client, with TLS credentials. */
    public static HttpClient transport(Tls tls) {
        return HttpClient.newBuilder()
                .sslContext(tls.context())
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(Duration.ofSeconds(2))
                .build();
    }

    public String url() {
        return url;
    }

    /** Prometheus text with the named metric; etcd also returns all others. */
    public NodeResult<String> metrics(String name) {
        var request = request("/metrics?name%5B%5D=" + name).GET();
        return send(request, response -> new NodeResult.Success<>(response.body()));
    }

    /** The v2 API's response for this key, which begins with a slash. */
    public NodeResult<JsonNode> v2(String key) {
        return send(request("/v2/keys" + key).GET(), expecting(OK, json -> json));
    }

    /** Makes a streaming call to the gateway. */
    InputStream stream(String path, Map<String, ?> body) throws IOException, InterruptedException {
        var request = post(path, body);
        token().toOptional().ifPresent(token -> request.header("Authorization", token));
        return http.send(request.build(), BodyHandlers.ofInputStream()).body();
    }

    /**
     * Why the node cannot serve a linearizable read, according to {@code /health}; empty if it can.
     */
    public NodeResult<String> healthError() {
        return healthError("");
    }

    /**
     * The health error, ignoring NOSPACE: a full node still serves reads and takes part in Raft.
     */
    public NodeResult<String> healthErrorIgnoringSpace() {
        return healthError("?exclude=NOSPACE");
    }

    private NodeResult<String> healthError(String query) {
        return send(
                request("/health" + query).GET(),
                response ->
                        new NodeResult.Success<>(
                                read(response.body()).path("health").asBoolean(false)
                                        ? ""
                                        : "it says it is not healthy: " + response.body().strip()));
    }

    /** Succeeds only if the node can serve a linearizable read. */
    public NodeResult<Boolean> health() {
        return switch (healthError()) {
            case NodeResult.Success<String>(var error) when error.isEmpty() ->
                    new NodeResult.Success<>(true);
            case NodeResult.Success<String>(var error) -> new NodeResult.Failure<>(error);
            case NodeResult.Failure<String>(var why) -> new NodeResult.Failure<>(why);
        };
    }

    /** Its role, term and indexes; needs no user. */
    public NodeResult<NodeStatus> status() {
        var result =
                send(post("/v3/maintenance/status", Map.of()), expecting(OK, NodeClient::status));
        return needsLogin(result)
                ? send(request("/debug/vars").GET(), expecting(OK, NodeClient::debugStatus))
                : result;
    }

    /** The cluster's members as this node knows them, by ascending ID. */
    public NodeResult<List<V2MemberInfo>> members() {
        var result =
                call(
                        "/v3/cluster/member/list",
                        Map.of(),
                        json ->
                                json.path("members")
                                        .valueStream()
                                        .map(NodeClient::v3Member)
                                        .toList());
        if (result.toOptional().isPresent()) {
            return result;
        }
        // Where v2 is on, it also serves learners and callers without credentials.
        var v2 = send(request("/v2/members").GET(), expecting(OK, NodeClient::members));
        return v2.toOptional().isPresent() ? v2 : result;
    }

    /** Adds a voting member with this peer URL; the cluster counts it from now on. */
    public NodeResult<V2MemberInfo> addMember(String peerUrl) {
        return add(peerUrl, false);
    }

    /** Adds a learner, which does not change the quorum. */
    public NodeResult<V2MemberInfo> addLearner(String peerUrl) {
        return add(peerUrl, true);
    }

    private NodeResult<V2MemberInfo> add(String peerUrl, boolean learner) {
        return call(
                "/v3/cluster/member/add",
                Map.of("peerURLs", List.of(peerUrl), "isLearner", learner),
                json -> v3Member(json.path("member")));
    }

    /** Promotes a learner to voter; rejected until it has caught up. */
    public NodeResult<Boolean> promoteMember(String id) {
        var number = decimal(id);
        return call("/v3/cluster/member/promote", Map.of("ID", number), _ -> true);
    }

    /** The members that are learners. */
    public NodeResult<List<V2MemberInfo>> learners() {
        return call(
                "/v3/cluster/member/list",
                Map.of(),
                json ->
                        StreamSupport.stream(json.path("members").spliterator(), false)
                                .filter(it -> it.path("isLearner").asBoolean(false))
                                .map(NodeClient::v3Member)
                                .toList());
    }

    /** Removes a member permanently. */
    public NodeResult<Boolean> removeMember(String id) {
        return call("/v3/cluster/member/remove", Map.of("ID", decimal(id)), _ -> true);
    }

    /** Disarms a member's CORRUPT alarm; ID 0 selects an alarm without a member. */
    public NodeResult<Boolean> disarmCorrupt(String id) {
        var number = decimal(id);
        return call(
                "/v3/maintenance/alarm",
                Map.of("action", "DEACTIVATE", "memberID", number, "alarm", "CORRUPT"),
                _ -> true);
    }

    /** Calls the v3 JSON gateway. */
    public <T> NodeResult<T> call(String path, Map<String, ?> body, Function<JsonNode, T> reader) {
        var result = send(post(path, body), expecting(OK, reader));
        if (!needsLogin(result)) {
            return result;
        }
        return switch (token()) {
            case NodeResult.Success<String>(var token) ->
                    send(post(path, body).header("Authorization", token), expecting(OK, reader));
            case NodeResult.Failure<String>(var why) -> new NodeResult.Failure<>(why);
        };
    }

    /** Logs in. */
    public NodeResult<String> token() {
        var parts = login.split(":", 2);
        return parts.length < 2
                ? new NodeResult.Failure<>(
                        "authentication is on: export ETCDCTL_USER=root:PASSWORD")
                : send(
                        post(
                                "/v3/auth/authenticate",
                                Map.of("name", parts[0], "password", parts[1])),
                        expecting(OK, json -> json.path("token").asText()));
    }

    private static boolean needsLogin(NodeResult<?> result) {
        return result instanceof NodeResult.Failure<?>(var why) && why.contains(NO_USER);
    }

    private HttpRequest.Builder post(String path, Map<String, ?> body) {
        return request(path).POST(BodyPublishers.ofString(JSON.valueToTree(body).toString()));
    }

    private static String decimal(String id) {
        return Long.toUnsignedString(Long.parseUnsignedLong(id, 16));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(timeout);
    }

    private <T> NodeResult<T> send(
            HttpRequest.Builder request, Function<HttpResponse<String>, NodeResult<T>> reader) {
        try {
            return reader.apply(http.send(request.build(), BodyHandlers.ofString()));
        } catch (ConnectException _) {
            return new NodeResult.Failure<>("connection to " + url + " refused");
        } catch (HttpTimeoutException _) {
            return new NodeResult.Failure<>(
                    "no answer from %s within %.1f s".formatted(url, timeout.toMillis() / 1000.0));
        } catch (IOException e) {
            // A forwarded port accepts the connection even when no daemon listens behind it.
            var reason =
                    IoErrors.describe(e).contains("received no bytes")
                            ? "connection closed without a response"
                            : IoErrors.describe(e);
            return new NodeResult.Failure<>(url + ": " + TlsErrors.describe(e).orElse(reason));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new NodeResult.Failure<>("interrupted");
        }
    }

    private <T> Function<HttpResponse<String>, NodeResult<T>> expecting(
            int code, Function<JsonNode, T> reader) {
        return response ->
                response.statusCode() == code
                        ? new NodeResult.Success<>(reader.apply(read(response.body())))
                        : new NodeResult.Failure<>(
                                "%s answered %d: %s"
                                        .formatted(
                                                url,
                                                response.statusCode(),
                                                response.body().strip()));
    }

    private static JsonNode read(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException _) { // then it has none of the fields we look for
            return JSON.missingNode();
        }
    }

    private static NodeStatus status(JsonNode json) {
        var header = json.path("header");
        return new NodeStatus(
                number(header.path("member_id")),
                number(json.path("leader")),
                number(json.path("raftTerm")),
                number(json.path("raftIndex")),
                number(json.path("raftAppliedIndex")),
                number(header.path("revision")),
                json.path("isLearner").asBoolean(false),
                json.path("version").asText(),
                isCorrupt(json),
                texts(json.path("errors")).stream().anyMatch(it -> it.contains("alarm:NOSPACE")));
    }

    private static NodeStatus debugStatus(JsonNode vars) {
        var raft = vars.path("raft.status");
        var own = vars.path("turtled");
        var id = raft.path("id").asText("0");
        var alarms = texts(own.path("alarms"));
        return new NodeStatus(
                Long.parseUnsignedLong(id, 16),
                Long.parseUnsignedLong(raft.path("lead").asText("0"), 16),
                number(raft.path("term")),
                number(raft.path("commit")),
                number(raft.path("applied")),
                number(own.path("revision")),
                own.path("learner").asBoolean(),
                own.path("version").asText(),
                alarms.contains(id + " CORRUPT"),
                alarms.stream().anyMatch(it -> it.endsWith(" NOSPACE")));
    }

    /** Whether a CORRUPT alarm names the responding node itself. */
    private static boolean isCorrupt(JsonNode status) {
        var alarm =
                "memberID:%s alarm:CORRUPT"
                        .formatted(status.path("header").path("member_id").asText());
        return texts(status.path("errors")).stream().anyMatch(it -> it.startsWith(alarm));
    }

    /** The gateway writes 64-bit numbers as text and leaves zeros out. */
    private static long number(JsonNode json) {
        return json.isMissingNode() ? 0 : Long.parseUnsignedLong(json.asText());
    }

    private static List<V2MemberInfo> members(JsonNode json) {
        return StreamSupport.stream(json.path("members").spliterator(), false)
                .map(NodeClient::member)
                .toList();
    }

    private static V2MemberInfo member(JsonNode json) {
        return new V2MemberInfo(
                json.path("id").asText(),
                json.path("name").asText(),
                texts(json.path("peerURLs")),
                texts(json.path("clientURLs")));
    }

    private static V2MemberInfo v3Member(JsonNode json) {
        return new V2MemberInfo(
                Long.toHexString(number(json.path("ID"))),
                json.path("name").asText(),
                texts(json.path("peerURLs")),
                texts(json.path("clientURLs")));
    }

    private static List<String> texts(JsonNode json) {
        return StreamSupport.stream(json.spliterator(), false).map(JsonNode::asText).toList();
    }
}
