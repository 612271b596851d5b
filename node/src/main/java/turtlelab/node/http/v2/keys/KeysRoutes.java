package turtlelab.node.http.v2.keys;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import turtlelab.node.base.TimeSource;
import turtlelab.node.http.v2.keys.KeysService.Response;
import turtlelab.node.http.v2.watch.V2WatchService;
import turtlelab.node.http.v2.watch.V2Watcher;
import turtlelab.node.http.v2.wire.GoEscapes;
import turtlelab.node.http.v2.wire.GoForm;
import turtlelab.node.http.v2.wire.HttpResource;
import turtlelab.node.http.v2.wire.ReplicaFutures;
import turtlelab.node.http.v2.wire.V2Callers;
import turtlelab.node.http.v2.wire.V2ResponseBudget;
import turtlelab.node.listener.http.BodyReader;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2WatchFilter;
import turtlelab.node.state.v2.V2WatchResult;

/**
 * The {@code /v2/keys} routes: reads, writes and watches of the v2 tree, one thread per request.
 */
public final class KeysRoutes {
    private static final String PREFIX = "/v2/keys";
    private static final String NO_MEMORY = "no memory for more v2 watches: end some, or raise TURTLED_HEAP";

    private final Replica replica;
    private final TimeSource time;
    private final KeysService service;
    private final V2WatchService watchService;
    private final V2ResponseBudget responses;

    public KeysRoutes(
            Replica replica,
            TimeSource time,
            KeysService service,
            V2WatchService watchService,
            V2ResponseBudget responses) {
        this.responses = responses;
        this.replica = replica;
        this.time = time;
        this.service = service;
        this.watchService = watchService;
    }

    public void register(RoutesConfig routes) {
        HttpResource.of(PREFIX, "HEAD", "GET", "PUT", "POST", "DELETE").registerTree(routes, this::handle);
    }

    private void handle(Context ctx) throws IOException, InterruptedException {
        try (var sender = new ReplySender(ctx, replica, responses)) {
            respond(ctx, sender);
            sender.sendPostponed();
        }
    }

    /** The reply does not outlive this method, unless the sender keeps it. */
    private void respond(Context ctx, ReplySender sender) throws IOException, InterruptedException {
        var response = awaitResponse(ctx);
        BodyReader.release(ctx);
        if (response instanceof Response.Ready(var reply)) {
            sender.send(reply);
        } else if (response instanceof Response.Events(var request)) {
            watch(ctx, request, sender);
        }
    }

    /** Returns a reply or a watch. The form does not outlive this method. */
    private Response awaitResponse(Context ctx) throws IOException, InterruptedException {
        var response = service.handle(rawRequest(ctx));
        return response instanceof Response.Later(var reply)
                ? new Response.Ready(
                        ReplicaFutures.awaitOr(reply, () -> service::timedOut).get())
                : response;
    }

    private static KeysService.RawRequest rawRequest(Context ctx) throws IOException {
        var method = ctx.req().getMethod();
        return new KeysService.RawRequest(
                method,
                GoEscapes.decodePath(ctx.req().getRequestURI()).substring(PREFIX.length()),
                form(ctx, method),
                V2Callers.of(ctx));
    }

    private static GoForm form(Context ctx, String method) throws IOException {
        var query = ctx.req().getQueryString();
        return GoForm.read(new GoForm.Source(
                method.equals("PUT") || method.equals("POST"),
                ctx.req().getContentType(),
                maxBytes -> BodyReader.read(ctx, maxBytes),
                query == null ? "" : query));
    }

    private void watch(Context ctx, KeysRequest request, ReplySender sender) throws IOException {
        var view = replica.state().v2();
        var flags = request.flags();
        var interest = new V2WatchFilter(request.path(), flags.recursive());
        var options = new V2Watcher.Options(interest, from(request, view.index()), flags.stream());
        if (view.next(interest, options.from()) instanceof V2WatchResult.Cleared(var error)) {
            var reply = KeysReply.result(replica, error, false, time.now());
            sender.send(service.requests().completed(ctx.req().getMethod(), reply));
        } else if (watchService.isFull()) {
            sender.send(service.requests().completed(ctx.req().getMethod(), KeysReply.failed(replica, NO_MEMORY)));
        } else {
            watchService.start(ctx, view, options);
        }
    }

    /**
     * The first index to watch: the next one by default. One that overflows a long is never
     * reached.
     */
    private static long from(KeysRequest request, long index) {
        long requested = request.waitIndex();
        return requested == 0 ? index + 1 : requested < 0 ? Long.MAX_VALUE : requested;
    }
}
