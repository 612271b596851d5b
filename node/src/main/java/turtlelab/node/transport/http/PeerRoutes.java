package turtlelab.node.transport.http;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.base.TimeSource;
import turtlelab.node.lease.Lessor;
import turtlelab.node.member.MemberService;
import turtlelab.node.member.MemberService.Response;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.KvHash;

/** The HTTP routes of the peer port, for requests between members outside the Raft stream. */
public final class PeerRoutes {
    public static final String CLUSTER_ID = "X-Etcd-Cluster-Id";
    public static final String KEEPALIVES = "/leases";
    static final String PROBING = "/raft/probing";

    private static final List<HandlerType> WRITE_METHODS =
            List.of(HandlerType.POST, HandlerType.PUT, HandlerType.PATCH, HandlerType.DELETE);

    private final Replica replica;
    private final MemberService members;
    private final Lessor lessor;
    private final TimeSource time;
    private final ServerInfo info;

    public PeerRoutes(Replica replica, MemberService members, Lessor lessor, TimeSource time, ServerInfo info) {
        this.info = info;
        this.replica = replica;
        this.members = members;
        this.lessor = lessor;
        this.time = time;
    }

    /** Adds the routes to a server that has none. */
    public void addTo(JavalinConfig config) {
        var routes = config.routes;
        routes.get("/members", this::list);
        routes.post("/members/promote/{id}", this::promote);
        routes.get("/members/hashkv", this::hash);
        routes.get(StateHashCodec.PATH, it -> respond(it, hashes(Objects.toString(it.queryString(), ""))));
        routes.post(KEEPALIVES, it -> respond(it, keepAlive(it.body())));
        routes.post("/leases/internal", it -> respond(it, timeToLive(it.body())));
        routes.get("/version", this::version);
        routes.get("/downgrade/enabled", it -> it.result("false"));
        routes.get("/health", this::health);
        routes.get(PROBING, this::probing);
        for (var path : List.of("/members", "/version", "/health")) {
            WRITE_METHODS.forEach(method -> routes.addHttpHandler(method, path, PeerRoutes::notAllowed));
        }
        routes.error(404, request -> request.result("404 page not found\n"));
    }

    private void list(Context request) {
        request.header(CLUSTER_ID, clusterId()).contentType("application/json").result(listing());
    }

    /**
     * The member list that joining members request, as JSON. It is sent with {@link #CLUSTER_ID}.
     */
    private String listing() {
        return PeerMembersJson.write(members.list().list()) + "\n";
    }

    private void hash(Context request) {
        var revision = request.queryParam("revision");
        if (revision == null || !revision.matches("\\d{1,18}")) {
            request.status(400).result("a revision is needed\n");
            return;
        }
        request.future(() -> replica.maintenance()
                .kvHash(Long.parseLong(revision))
                .thenAccept(response -> respond(request, response)));
    }

    private static void respond(Context request, KvHash response) {
        switch (response) {
            case KvHash.Hashed hash -> request.contentType("application/json").result(HashJson.write(hash) + "\n");
            case KvHash.Refused(var rejection) -> request.status(400).result(rejection + "\n");
        }
    }

    /** Completes within seconds and never fails; unavailable hashes give an error response. */
    private CompletableFuture<PeerTextResponse> hashes(String query) {
        var parsed = StateHashCodec.request(query);
        if (parsed.isEmpty()) {
            return PeerTextResponse.BAD_HASH_REQUEST.asFuture();
        }
        return replica.maintenance()
                .stateHashes(parsed.get())
                .exceptionally(_ -> Optional.empty())
                .thenApply(hashes -> hashes.map(it -> StateHashCodec.write(replica.self(), it) + "\n"))
                .thenApply(text -> PeerTextResponse.of(text, PeerTextResponse.NO_CHECKPOINT));
    }

    private void version(Context request) {
        request.contentType("application/json")
                .result("{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"}"
                        .formatted(
                                info.version(),
                                info.clusterVersion(replica.state().clusterVersion())));
    }

    private void health(Context request) {
        var healthy = replica.status().hasLeader();
        request.status(healthy ? 200 : 503).result("{\"health\":\"" + healthy + "\"}\n");
    }

    private void probing(Context request) {
        request.result("{\"OK\":true,\"Now\":\"" + time.now() + "\"}\n");
    }

    private void promote(Context request) {
        var text = request.pathParam("id");
        MemberId id;
        try {
            id = new MemberId(Long.parseUnsignedLong(text));
        } catch (NumberFormatException _) {
            request.status(404).result("member " + text + " not found in cluster\n");
            return;
        }
        request.header(CLUSTER_ID, clusterId());
        request.future(() -> members.promote(id).thenAccept(response -> respond(request, response)));
    }

    /** Renews the leases that a follower names. Does not block. */
    private CompletableFuture<PeerTextResponse> keepAlive(String body) {
        var ids = LeaseTextCodec.readIds(body);
        if (ids.isEmpty()) {
            return PeerTextResponse.UNREADABLE.asFuture();
        }
        return lessor.keepAliveAsLeader(ids.get())
                .thenApply(results -> results.map(LeaseTextCodec::results))
                .thenApply(text -> PeerTextResponse.of(text, PeerTextResponse.NOT_LEADER));
    }

    private CompletableFuture<PeerTextResponse> timeToLive(String body) {
        var parsed = LeaseTextCodec.readRequest(body);
        if (parsed.isEmpty()) {
            return PeerTextResponse.UNREADABLE.asFuture();
        }
        return lessor.timeToLiveAsLeader(parsed.get())
                .thenApply(results -> results.map(List::getFirst).map(LeaseTextCodec::result))
                .thenApply(text -> PeerTextResponse.of(text, PeerTextResponse.NOT_LEADER));
    }

    private static void respond(Context request, CompletableFuture<PeerTextResponse> response) {
        request.future(
                () -> response.thenAccept(it -> request.status(it.status()).result(it.body())));
    }

    private void respond(Context request, Response response) {
        switch (response) {
            case Response.Changed _ -> list(request);
            case Response.Refused(var rejection, var _) -> {
                var error = PromotionErrors.of(rejection);
                request.status(error.status()).result(error.text() + "\n");
            }
            case Response.AlreadyRemoved _ -> request.status(404).result("membership: ID removed\n");
            case Response.Failed _ -> request.status(503).result("etcdserver: request timed out\n");
        }
    }

    private static void notAllowed(Context request) {
        request.status(405).header("Allow", "GET").result("Method Not Allowed\n");
    }

    /** The cluster ID in the header's format. */
    private String clusterId() {
        return "%016x".formatted(replica.clusterId().value());
    }
}
