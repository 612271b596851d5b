package turtlelab.node.http.v2;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.http.v2.wire.HttpResource;
import turtlelab.node.http.v2.wire.RaftFailures;
import turtlelab.node.http.v2.wire.ReplicaFutures;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Outcome.Reason;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.state.v2.V2Result;

/**
 * The {@code /new} route, which creates a discovery token. Its entries are ordinary v2 keys under
 * {@code /_etcd/registry}, so any running cluster can be a discovery service.
 */
final class DiscoveryTokenRoute {
    private static final String REGISTRY = "/_etcd/registry/";
    private static final String DEFAULT_SIZE = "3";
    private static final int MAX_SIZE = 99;

    private final Replica replica;
    private final Supplier<String> tokens;

    /**
     * Creates the route.
     *
     * @param tokens generates unguessable tokens
     */
    DiscoveryTokenRoute(Replica replica, Supplier<String> tokens) {
        this.replica = replica;
        this.tokens = tokens;
    }

    void register(RoutesConfig routes) {
        HttpResource.of("/new", "GET", "PUT", "POST").register(routes, this::create);
    }

    private void create(Context request) throws InterruptedException {
        var requested = Optional.ofNullable(request.queryParam("size")).filter(it -> !it.isEmpty());
        var size = requested.orElse(DEFAULT_SIZE);
        if (!size.matches("[+-]?\\d{1,9}")) {
            var why = "strconv.Atoi: parsing \"" + size + "\": invalid syntax";
            respond(request, 400, why + "\n");
            return;
        }
        int members = Integer.parseInt(size);
        if (members < 1 || members > MAX_SIZE) {
            respond(request, 400, "size must be 1 to " + MAX_SIZE + "\n");
            return;
        }
        var token = tokens.get();
        var content = V2Command.Content.file(String.valueOf(members));
        var create = new V2Command.Create(REGISTRY + token + "/_config/size", content);
        var outcome = ReplicaFutures.<Outcome>awaitOr(
                replica.execute(new Command.V2(create)), () -> new Outcome.Unknown(Reason.TIMED_OUT));
        switch (outcome) {
            case Outcome.Applied(ApplyResult.V2(V2Result.Event _), var _, var _) ->
                respond(request, 200, url(request) + token);
            case Outcome.Applied _ -> respond(request, 400, "Unable to generate token\n");
            case Outcome.NotApplied(var reason) -> failed(request, RaftFailures.text(reason));
            case Outcome.Unknown(var reason) -> failed(request, RaftFailures.text(reason));
        }
    }

    /** Uses the Host header, since the client can reach this node under that name. */
    private static String url(Context request) {
        return "http://" + request.req().getHeader("Host") + "/v2/keys" + REGISTRY;
    }

    private static void failed(Context request, String why) {
        respond(request, 503, "Unable to generate token: " + why + "\n");
    }

    private static void respond(Context request, int status, String text) {
        request.status(status).contentType("text/plain; charset=utf-8").result(text);
    }
}
