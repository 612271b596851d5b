package turtlelab.node.peer.http;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.Time;
import turtlelab.node.lease.Lessor;
import turtlelab.node.member.Members;
import turtlelab.node.member.Members.Answer;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.KvHash;

/**
 * The HTTP routes of the peer port, for requests between members outside the Raft stream.
 */
public final class PeerRoutes {
    public static final String CLUSTER_ID = "X-Etcd-Cluster-Id";
    public static final String KEEPALIVES = "/leases";

    private static final String SERVER = "3.4.23";
    private static final List<HandlerType> WRITING =
            List.of(HandlerType.POST, HandlerType.PUT, HandlerType.PATCH, HandlerType.DELETE);

    private final Replica replica;
    private final Members members;
    private final Lessor lessor;
    private final Time time;

    public PeerRoutes(Replica replica, Members members, Lessor lessor, Time time) {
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
        routes.get(SumsText.PATH, it -> tell(it, sums(Objects.toString(it.queryString(), ""))));
        routes.post(KEEPALIVES, it -> tell(it, keepAlive(it.body())));
        routes.post("/leases/internal", it -> tell(it, timeToLive(it.body())));
        routes.get("/version", this::version);
        routes.get("/health", this::health);
        routes.get("/raft/probing", this::probing);
        for (var path : List.of("/members", "/version", "/health")) {
            WRITING.forEach(method -> routes.addHttpHandler(method, path, PeerRoutes::notAllowed));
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
        return MembersJson.write(members.list().list()) + "\n";
    }

    private void hash(Context request) {
        var asked = request.queryParam("revision");
        if (asked == null || !asked.matches("\\d{1,18}")) {
            request.status(400).result("a revision is needed\n");
            return;
        }
        request.future(
                () ->
                        replica.upkeep()
                                .kvHash(Long.parseLong(asked))
                                .thenAccept(answer -> tell(request, answer)));
    }

    private static void tell(Context request, KvHash answer) {
        switch (answer) {
            case KvHash.Hashed hash ->
                    request.contentType("application/json").result(HashJson.write(hash) + "\n");
            case KvHash.Refused(var rejection) -> request.status(400).result(rejection + "\n");
        }
    }

    /**
 * Completes within seconds and never fails; unavailable hashes give an error response.
 */
    private CompletableFuture<TextAnswer> sums(String query) {
        var question = SumsText.question(query);
        if (question.isEmpty()) {
            return TextAnswer.NO_QUESTION.atOnce();
        }
        return replica.upkeep()
                .sums(question.get())
                .exceptionally(_ -> Optional.empty())
                .thenApply(sums -> sums.map(it -> SumsText.write(replica.self(), it) + "\n"))
                .thenApply(text -> TextAnswer.of(text, TextAnswer.NOT_AT_ENTRY));
    }

    private void version(Context request) {
        request.contentType("application/json")
                .result(
                        "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"}"
                                .formatted(SERVER, replica.state().clusterVersion()));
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
        request.future(() -> members.promote(id).thenAccept(answer -> tell(request, answer)));
    }

    /** Renews the leases that a follower names. Does not block. */
    private CompletableFuture<TextAnswer> keepAlive(String body) {
        var ids = LeaseText.readIds(body);
        if (ids.isEmpty()) {
            return TextAnswer.UNREADABLE.atOnce();
        }
        return lessor.keepAliveAsLeader(ids.get())
                .thenApply(answers -> answers.map(LeaseText::answers))
                .thenApply(text -> TextAnswer.of(text, TextAnswer.NOT_LEADER));
    }

    private CompletableFuture<TextAnswer> timeToLive(String body) {
        var question = LeaseText.readQuestion(body);
        if (question.isEmpty()) {
            return TextAnswer.UNREADABLE.atOnce();
        }
        return lessor.timeToLiveAsLeader(question.get())
                .thenApply(answers -> answers.map(List::getFirst).map(LeaseText::answer))
                .thenApply(text -> TextAnswer.of(text, TextAnswer.NOT_LEADER));
    }

    private static void tell(Context request, CompletableFuture<TextAnswer> answer) {
        request.future(
                () -> answer.thenAccept(it -> request.status(it.status()).result(it.body())));
    }

    private void tell(Context request, Answer answer) {
        switch (answer) {
            case Answer.Changed _ -> list(request);
            case Answer.Refused(var rejection, _) -> {
                var wire = PromotionTexts.of(rejection);
                request.status(wire.status()).result(wire.text() + "\n");
            }
            case Answer.RemovedForEver _ -> request.status(404).result("membership: ID removed\n");
            case Answer.Failed _ -> request.status(503).result("etcdserver: request timed out\n");
        }
    }

    private static void notAllowed(Context request) {
        request.status(405).header("Allow", "GET").result("Method Not Allowed\n");
    }

    /**
 * The cluster ID in the header's format.
 */
    private String clusterId() {
        return "%016x".formatted(replica.clusterId().value());
    }
}
