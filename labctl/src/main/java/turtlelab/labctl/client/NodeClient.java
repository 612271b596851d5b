package turtlelab.labctl.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.Json;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.Login;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.TlsErrors;
import turtlelab.etcdctl.client.V2MemberInfo;

/** A client of one node that returns failures as messages for the user. Thread-safe. */
public final class NodeClient {

    private static final int OK = 200;

    private final GatewayCluster gateway;

    /** A client of the configuration's only endpoint. */
    public NodeClient(ClientConfig config) {
        this.gateway = new GatewayCluster(config);
    }

    /** A client without credentials. */
    public NodeClient(String url, Duration timeout) {
        this(ClientConfig.of(List.of(url), timeout));
    }

    public String url() {
        return gateway.clientUrls().getFirst();
    }

    /** Prometheus text with the named metric; etcd also returns all others. */
    public NodeResult<String> metrics(String name) {
        return metrics(List.of(name));
    }

    /** The same for several metrics. */
    public NodeResult<String> metrics(List<String> names) {
        var query = "name%5B%5D=" + String.join("&name%5B%5D=", names);
        return attempt(() -> get("/metrics?" + query).body());
    }

    /** Prometheus text with all metrics. */
    public NodeResult<String> metrics() {
        return attempt(() -> get("/metrics").body());
    }

    /** The v2 API's response for this key, which begins with a slash. */
    public NodeResult<JsonNode> v2(String key) {
        return attempt(() -> getJson("/v2/keys" + key));
    }

    public NodeResult<String> clusterVersion() {
        return attempt(() -> getJson("/version").path("etcdcluster").asText());
    }

    /** Makes a streaming call to the gateway. */
    InputStream stream(String path, Map<String, ?> body) throws IOException {
        try {
            return gateway.stream(path, body);
        } catch (GatewayException e) {
            throw new IOException(e.getMessage(), e);
        }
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
        return attempt(
                () -> {
                    var body = get("/health" + query).body();
                    return Json.read(body).path("health").asBoolean(false)
                            ? ""
                            : "it says it is not healthy: " + body.strip();
                });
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
        return attempt(
                () -> {
                    try {
                        return status(anonymous().call("/v3/maintenance/status", Map.of()));
                    } catch (GatewayException e) {
                        if (!e.isDenied()) {
                            throw e;
                        }
                        return debugStatus(getJson("/debug/vars"));
                    }
                });
    }

    /** A login needs a quorum, and the status must be available without one. */
    private GatewayCluster anonymous() {
        var config = gateway.config();
        return new GatewayCluster(
                config.with(ClientCredentials.of(config.credentials().tls(), Optional.empty())));
    }

    /** The cluster's members as this node knows them, by ascending ID. */
    public NodeResult<List<V2MemberInfo>> members() {
        var result = attempt(() -> gateway.members().stream().map(NodeClient::info).toList());
        if (result.toOptional().isPresent()) {
            return result;
        }
        // Where v2 is on, it also serves learners and callers without credentials.
        var v2 = attempt(() -> members(getJson("/v2/members")));
        return v2.toOptional().isPresent() ? v2 : result;
    }

    /** Adds a voting member with this peer URL; the cluster counts it from now on. */
    public NodeResult<V2MemberInfo> addMember(String peerUrl) {
        return attempt(() -> info(gateway.add(List.of(peerUrl), false).member()));
    }

    /** Adds a learner, which does not change the quorum. */
    public NodeResult<V2MemberInfo> addLearner(String peerUrl) {
        return attempt(() -> info(gateway.add(List.of(peerUrl), true).member()));
    }

    /** Promotes a learner to voter; rejected until it has caught up. */
    public NodeResult<Boolean> promoteMember(String id) {
        var number = decimal(id);
        return call("/v3/cluster/member/promote", Map.of("ID", number), _ -> true);
    }

    /** The members that are learners. */
    public NodeResult<List<V2MemberInfo>> learners() {
        return attempt(
                () ->
                        gateway.members().stream()
                                .filter(RemoteMember::learner)
                                .map(NodeClient::info)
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
        return attempt(() -> reader.apply(gateway.send(path, body, false)));
    }

    private static String decimal(String id) {
        return Long.toUnsignedString(Long.parseUnsignedLong(id, 16));
    }

    private SimpleHttp.Reply get(String path) throws IOException {
        return gateway.config().http().send(SimpleHttp.Request.get(url() + path));
    }

    private JsonNode getJson(String path) throws IOException, GatewayException {
        var reply = get(path);
        if (reply.status() != OK) {
            throw new GatewayException(reply.status(), reply.body().strip());
        }
        return Json.read(reply.body());
    }

    private interface Call<T> {
        T run() throws IOException, GatewayException;
    }

    private <T> NodeResult<T> attempt(Call<T> call) {
        try {
            return new NodeResult.Success<>(call.run());
        } catch (GatewayException e) {
            return new NodeResult.Failure<>(
                    Login.isTokenError(e.getMessage())
                            ? "authentication is on: export ETCDCTL_USER=root:PASSWORD"
                            : "%s answered %d: %s".formatted(url(), e.status(), e.getMessage()));
        } catch (GatewayCluster.UnreachableException e) {
            return new NodeResult.Failure<>(
                    describe(e.getCause() instanceof IOException cause ? cause : e));
        } catch (IOException e) {
            return new NodeResult.Failure<>(describe(e));
        }
    }

    private String describe(IOException failure) {
        return switch (failure) {
            case ConnectException _ -> "connection to " + url() + " refused";
            case SocketTimeoutException _ ->
                    "no answer from %s within %.1f s"
                            .formatted(url(), gateway.config().timeout().toMillis() / 1000.0);
            default ->
                    url() + ": " + TlsErrors.describe(failure).orElse(IoErrors.describe(failure));
        };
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
                Json.texts(json.path("errors")).stream()
                        .anyMatch(it -> it.contains("alarm:NOSPACE")),
                number(header.path("cluster_id")));
    }

    private static NodeStatus debugStatus(JsonNode vars) {
        var raft = vars.path("raft.status");
        var own = vars.path("turtled");
        var id = raft.path("id").asText("0");
        var alarms = Json.texts(own.path("alarms"));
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
                alarms.stream().anyMatch(it -> it.endsWith(" NOSPACE")),
                0);
    }

    /** Whether a CORRUPT alarm names the responding node itself. */
    private static boolean isCorrupt(JsonNode status) {
        var alarm =
                "memberID:%s alarm:CORRUPT"
                        .formatted(status.path("header").path("member_id").asText());
        return Json.texts(status.path("errors")).stream().anyMatch(it -> it.startsWith(alarm));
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
                Json.texts(json.path("peerURLs")),
                Json.texts(json.path("clientURLs")));
    }

    private static V2MemberInfo info(RemoteMember member) {
        return new V2MemberInfo(
                member.hex(), member.name(), member.peerUrls(), member.clientUrls());
    }
}
