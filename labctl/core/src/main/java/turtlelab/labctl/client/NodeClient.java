package turtlelab.labctl.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.EtcdVersion;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.Json;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.Login;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.host.UserShell;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.TlsErrors;
import turtlelab.labctl.setting.EtcdFeature;

/** A client of one node that returns failures as messages for the user. Thread-safe. */
public final class NodeClient {

    private static final int OK = 200;

    private final GatewayCluster gateway;
    private final BooleanSupplier isDisplaced;

    /** A client of the configuration's only endpoint. */
    public NodeClient(ClientConfig config) {
        this(config, () -> false);
    }

    /** A client that first asks whether another program has taken that endpoint, and then sends nothing. */
    public NodeClient(ClientConfig config, BooleanSupplier isDisplaced) {
        this.isDisplaced = isDisplaced;
        this.gateway = new GatewayCluster(config).atMostOnce();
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

    /** The version of its data files, which follows the cluster's. Before etcd 3.6 it is the cluster's. */
    public NodeResult<String> storageVersion() {
        return attempt(() -> {
            var version = getJson("/version");
            return version.path("storage").asText(version.path("etcdcluster").asText());
        });
    }

    /** Such as {@code turtled 0.2.0} or {@code etcd 3.5.30}. */
    public NodeResult<String> engineVersion() {
        return attempt(() -> {
            var version = getJson("/version");
            return version.has("turtled")
                    ? "turtled " + version.path("turtled").asText()
                    : "etcd " + version.path("etcdserver").asText();
        });
    }

    /** The underlying client, for callers that tell errors apart. */
    public GatewayCluster gateway() {
        return gateway;
    }

    /** Why the node cannot serve a linearizable read; empty if it can. */
    public NodeResult<Optional<HealthProblem>> healthError() {
        return healthError(false);
    }

    /**
     * The health error, ignoring NOSPACE: a full node still serves reads and takes part in Raft.
     */
    public NodeResult<Optional<HealthProblem>> healthErrorIgnoringSpace() {
        return healthError(true);
    }

    private NodeResult<Optional<HealthProblem>> healthError(boolean ignoresSpace) {
        return attempt(() -> {
            var version = Json.read(get("/version").body());
            var server = EtcdVersion.parse(version.path("etcdserver").asText());
            if (version.has("turtled")
                    || server.filter(EtcdFeature.V2_API::isIn).isEmpty()) {
                return askHealthEndpoint(ignoresSpace);
            }
            try {
                var problem = new V3HealthCheck(anonymous()).findProblem(ignoresSpace);
                return problem.isEmpty() ? Optional.empty() : Optional.of(HealthProblem.of(problem, problem));
            } catch (GatewayException e) {
                // With authentication on, only /health tells the alarms without a login.
                return e.isDenied()
                        ? askHealthEndpoint(ignoresSpace)
                        : Optional.of(new HealthProblem(HealthProblem.Kind.READ_FAILED, explain(e)));
            }
        });
    }

    private Optional<HealthProblem> askHealthEndpoint(boolean ignoresSpace) throws IOException {
        var body = get(ignoresSpace ? "/health?exclude=NOSPACE" : "/health").body();
        var json = Json.read(body);
        return json.path("health").asBoolean(false)
                ? Optional.empty()
                : Optional.of(HealthProblem.of(json.path("reason").asText(), body.strip()));
    }

    /** Succeeds only if the node can serve a linearizable read. */
    public NodeResult<Boolean> health() {
        return switch (healthError()) {
            case NodeResult.Success<Optional<HealthProblem>>(var error)
            when error.isEmpty() -> new NodeResult.Success<>(true);
            case NodeResult.Success<Optional<HealthProblem>>(var error) ->
                new NodeResult.Failure<>(error.orElseThrow().text());
            case NodeResult.Failure<Optional<HealthProblem>>(var why) -> new NodeResult.Failure<>(why);
        };
    }

    /** Its role, term and indexes; needs no user. */
    public NodeResult<NodeStatus> status() {
        return attempt(() -> {
            try {
                return anonymous().status();
            } catch (GatewayException e) {
                if (!e.isDenied()) {
                    throw e;
                }
                return complete(NodeStatus.ofDebugVars(getJson("/debug/vars")));
            }
        });
    }

    /** etcd tells its version, alarms and revision only to a user, who can log in once there is a leader. */
    private NodeStatus complete(NodeStatus partial) {
        boolean canLogIn =
                partial.knowsALeader() && gateway.config().credentials().login().isPresent();
        return partial.version().isEmpty() && canLogIn
                ? attempt(gateway::status).toOptional().orElse(partial)
                : partial;
    }

    /** A login needs a quorum, and the status must be available without one. */
    private GatewayCluster anonymous() {
        var config = gateway.config();
        return new GatewayCluster(
                config.with(ClientCredentials.of(config.credentials().tls(), Optional.empty())));
    }

    /** The cluster's members as this node knows them, by ascending ID. */
    public NodeResult<List<RemoteMember>> members() {
        var result = attempt(gateway::members);
        if (result.toOptional().isPresent()) {
            return result;
        }
        // Where v2 is on, it also serves learners and callers without credentials.
        var v2 = attempt(() -> getJson("/v2/members")
                .path("members")
                .valueStream()
                .map(NodeClient::v2Member)
                .toList());
        return v2.toOptional().isPresent() ? v2 : result;
    }

    /** Puts a value, and returns the revision. After a failure it may still be applied. */
    public NodeResult<Long> put(String key, String value) {
        return call(it -> it.keys().put(key, value, 0));
    }

    /** Reads the value of one key; empty if it does not exist. */
    public NodeResult<Optional<String>> get(RangeQuery query) {
        return call(it -> it.keys().read(query).first().map(RemoteKeySpace.Item::value));
    }

    /** A request with a result. */
    public interface Request<T> {
        T send(GatewayCluster node) throws IOException, GatewayException;
    }

    /** A request without a result. */
    public interface Update {
        void send(GatewayCluster node) throws IOException, GatewayException;
    }

    /** Sends any request; a write is applied at most once. */
    public <T> NodeResult<T> call(Request<T> request) {
        return attempt(() -> request.send(gateway));
    }

    /** The same for a request without a result. */
    public NodeResult<Boolean> update(Update request) {
        return call(it -> {
            request.send(it);
            return true;
        });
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
        if (isDisplaced.getAsBoolean()) {
            return new NodeResult.Failure<>("another program answers at " + url() + ": see `labctl doctor`");
        }
        try {
            return new NodeResult.Success<>(call.run());
        } catch (IOException | GatewayException e) {
            return new NodeResult.Failure<>(explain(e));
        }
    }

    /** A failure of one of this client's requests, as a phrase for the user. */
    public String explain(Exception failure) {
        return switch (failure) {
            case GatewayException e
            when Login.isTokenError(e.getMessage()) ->
                "authentication is on: " + UserShell.current().export("ETCDCTL_USER", "root:PASSWORD");
            case GatewayException e -> "%s answered %d: %s".formatted(url(), e.status(), e.getMessage());
            case GatewayCluster.UnreachableException e
            when e.getCause() instanceof IOException cause -> describe(cause);
            case IOException e -> describe(e);
            default -> String.valueOf(failure.getMessage());
        };
    }

    private String describe(IOException failure) {
        return switch (failure) {
            case ConnectException _ -> "connection to " + url() + " refused";
            case SocketTimeoutException _ ->
                "no answer from %s within %.1f s"
                        .formatted(url(), gateway.config().timeout().toMillis() / 1000.0);
            default -> url() + ": " + TlsErrors.describe(failure).orElse(IoErrors.describe(failure));
        };
    }

    /** v2 does not tell learners apart. */
    private static RemoteMember v2Member(JsonNode json) {
        return new RemoteMember(
                Long.parseUnsignedLong(json.path("id").asText("0"), 16),
                json.path("name").asText(),
                Json.texts(json.path("peerURLs")),
                Json.texts(json.path("clientURLs")),
                false);
    }
}
