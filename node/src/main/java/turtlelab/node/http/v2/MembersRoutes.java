package turtlelab.node.http.v2;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Optional;
import turtlelab.node.auth.V2Authorizer;
import turtlelab.node.base.MemberId;
import turtlelab.node.http.GoHttpErrors;
import turtlelab.node.http.v2.wire.GoEscapes;
import turtlelab.node.http.v2.wire.HttpResource;
import turtlelab.node.http.v2.wire.MediaType;
import turtlelab.node.http.v2.wire.RaftFailures;
import turtlelab.node.http.v2.wire.ReplicaFutures;
import turtlelab.node.http.v2.wire.V2Callers;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.listener.http.BodyReader;
import turtlelab.node.member.MemberService;
import turtlelab.node.member.MemberService.Response;
import turtlelab.node.replica.Outcome.Change;
import turtlelab.node.replica.Outcome.Reason;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;

/** The {@code /v2/members} routes, which list and change the membership. */
final class MembersRoutes {
    static final String NOT_JOINED = "This member has not received the membership yet";

    private static final String PREFIX = "/v2/members";
    private static final int MAX_BODY = 1 << 20;
    private static final String NOT_ENOUGH_STARTED =
            "etcdserver: re-configuration failed due to not enough started members";
    private static final Response TIMED_OUT = new Response.Failed(new Change.Unknown(Reason.TIMED_OUT));

    private final Replica replica;
    private final MemberService members;
    private final V2Authorizer guard;

    MembersRoutes(Replica replica, MemberService members, V2Authorizer guard) {
        this.replica = replica;
        this.members = members;
        this.guard = guard;
    }

    void register(RoutesConfig routes) {
        HttpResource.of(PREFIX, "GET", "POST", "DELETE", "PUT").registerTree(routes, this::handle);
    }

    private void handle(Context ctx) throws IOException, InterruptedException {
        var method = ctx.req().getMethod();
        if (!method.equals("GET") && !guard.isRoot(V2Callers.of(ctx))) {
            V2Replies.unauthorized(ctx);
            return;
        }
        ctx.header(V2Replies.CLUSTER_ID, replica.clusterId().hex());
        if (!method.equals("GET") && !allowsAnonymous(ctx)) {
            return;
        }
        switch (method) {
            case "GET" -> read(ctx);
            case "POST" -> add(ctx);
            default -> {
                var name = subPath(ctx);
                if (name.isEmpty()) {
                    GoHttpErrors.error(ctx, 405, "Method Not Allowed");
                } else if (method.equals("PUT")) {
                    update(ctx, name);
                } else {
                    remove(ctx, name);
                }
            }
        }
    }

    /**
     * Whether v3 auth allows anonymous changes, since v2 requests have no v3 user. Sends the error
     * if not.
     */
    private boolean allowsAnonymous(Context ctx) {
        if (!replica.hasCaughtUp() && !replica.readIndex().join().confirmed()) {
            refuse(ctx, TIMED_OUT, "");
            return false;
        }
        var refusal = replica.state().authorizer().rejection(AuthInfo.ANONYMOUS, RequiredPermission.Level.ROOT);
        if (refusal.isPresent()) {
            V2Replies.message(ctx, 500, "etcdserver: user name is empty: change members by v3, as root");
        }
        return refusal.isEmpty();
    }

    private void read(Context ctx) {
        if (members.list().find(replica.self()).isEmpty()) {
            V2Replies.message(ctx, 503, NOT_JOINED);
            return;
        }
        switch (subPath(ctx)) {
            case "" -> V2Replies.json(ctx, 200, MemberJson.of(members.list()) + "\n");
            case "leader" -> {
                var leader = members.leader();
                if (leader.isPresent()) {
                    V2Replies.json(ctx, 200, MemberJson.of(leader.get()) + "\n");
                } else {
                    V2Replies.message(ctx, 503, "During election");
                }
            }
            default -> V2Replies.message(ctx, 404, "Not found");
        }
    }

    private void add(Context ctx) throws IOException, InterruptedException {
        if (isJson(ctx)) {
            switch (body(ctx)) {
                case PeerUrlsBody.Malformed(var why) -> V2Replies.message(ctx, 400, why);
                case PeerUrlsBody.Urls(var urls) -> {
                    var result = ReplicaFutures.awaitOr(members.add(urls, false), () -> TIMED_OUT);
                    if (result instanceof Response.Changed(var member, var _)) {
                        V2Replies.json(ctx, 201, MemberJson.of(member) + "\n");
                    } else {
                        refuse(ctx, result, "");
                    }
                }
            }
        }
    }

    private void update(Context ctx, String name) throws IOException, InterruptedException {
        var id = parseId(name);
        if (id.isEmpty()) {
            noSuchMember(ctx, name);
        } else if (isJson(ctx)) {
            switch (body(ctx)) {
                case PeerUrlsBody.Malformed(var why) -> V2Replies.message(ctx, 400, why);
                case PeerUrlsBody.Urls(var urls) ->
                    respond(
                            ctx,
                            ReplicaFutures.awaitOr(members.update(id.get(), urls), () -> TIMED_OUT),
                            id.get().hex());
            }
        }
    }

    private void remove(Context ctx, String name) throws InterruptedException {
        var id = parseId(name);
        if (id.isEmpty()) {
            noSuchMember(ctx, name);
        } else {
            respond(
                    ctx,
                    ReplicaFutures.awaitOr(members.remove(id.get()), () -> TIMED_OUT),
                    id.get().hex());
        }
    }

    private static void respond(Context ctx, Response result, String name) {
        if (result instanceof Response.Changed) {
            ctx.status(204);
        } else {
            refuse(ctx, result, name);
        }
    }

    private static void refuse(Context ctx, Response result, String name) {
        switch (result) {
            case Response.Changed _ -> throw new IllegalArgumentException("not a refusal");
            case Response.AlreadyRemoved _ -> V2Replies.message(ctx, 410, "Member permanently removed: " + name);
            case Response.Failed(var outcome) -> V2Replies.message(ctx, 500, text(outcome));
            case Response.Refused(var rejection, var detail) -> refuse(ctx, rejection, detail, name);
        }
    }

    /** etcd returns "Internal Server Error" for the remaining cases; we give the reason. */
    private static void refuse(Context ctx, Rejection rejection, String detail, String name) {
        switch (rejection) {
            case MEMBER_NOT_FOUND -> noSuchMember(ctx, name);
            case MEMBER_EXISTS -> V2Replies.message(ctx, 409, "membership: ID exists");
            case PEER_URL_EXISTS -> V2Replies.message(ctx, 409, "membership: peerURL exists");
            case BAD_MEMBER_URLS -> V2Replies.message(ctx, 400, detail);
            case NOT_ENOUGH_STARTED_MEMBERS -> V2Replies.message(ctx, 500, NOT_ENOUGH_STARTED);
            case UNHEALTHY_CLUSTER -> V2Replies.message(ctx, 500, "etcdserver: unhealthy cluster");
            case NOT_LEADER -> V2Replies.message(ctx, 500, "etcdserver: not leader");
            default -> V2Replies.message(ctx, 500, rejection + (detail.isEmpty() ? "" : ": " + detail));
        }
    }

    private static String text(Change outcome) {
        return switch (outcome) {
            case Change.Changed _ -> "done";
            case Change.Rejected(var refusal) -> "membership: " + refusal;
            case Change.NotApplied(var reason) -> RaftFailures.text(reason);
            case Change.Unknown(var reason) -> RaftFailures.text(reason);
        };
    }

    private static void noSuchMember(Context ctx, String name) {
        V2Replies.message(ctx, 404, "No such member: " + name);
    }

    private static boolean isJson(Context ctx) {
        var type = ctx.req().getContentType();
        var essence = type == null ? "" : type;
        if (MediaType.parse(essence).essence().equals("application/json")) {
            return true;
        }
        V2Replies.message(ctx, 415, "Bad Content-Type " + essence + ", accept application/json");
        return false;
    }

    private static PeerUrlsBody body(Context ctx) throws IOException {
        return PeerUrlsBody.read(BodyReader.read(ctx, MAX_BODY));
    }

    /** The path after the prefix; empty for the list itself. */
    private static String subPath(Context ctx) {
        var path = GoEscapes.decodePath(ctx.req().getRequestURI());
        return path.length() <= PREFIX.length() ? "" : path.substring(PREFIX.length() + 1);
    }

    private static Optional<MemberId> parseId(String name) {
        try {
            return Optional.of(MemberId.ofHex(name));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
