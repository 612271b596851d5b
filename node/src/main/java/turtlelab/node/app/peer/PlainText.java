package turtlelab.node.app.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import turtlelab.node.front.plain.PlainReply;
import turtlelab.node.front.plain.PlainRequest;
import turtlelab.node.front.plain.PlainService;
import turtlelab.node.peer.http.PeerRoutes;
import turtlelab.node.peer.http.SumsText;
import turtlelab.node.peer.http.TextAnswer;

/** One question of other members that is answered with a text. */
public record PlainText(
        String method, String path, Function<PlainRequest, CompletableFuture<TextAnswer>> answer)
        implements PlainService {

    /** The sums of this member's data: the others ask now and then for ever. */
    public static PlainText sums(PeerRoutes routes) {
        return new PlainText("GET", SumsText.PATH, request -> routes.sums(request.query()));
    }

    /** Keepalives that followers pass on: a short lease would end while a server starts. */
    public static PlainText keepAlives(PeerRoutes routes) {
        return new PlainText(
                "POST",
                PeerRoutes.KEEPALIVES,
                request -> routes.keepAlive(new String(request.body().raw(), UTF_8)));
    }

    @Override
    public List<String> openings() {
        return List.of(method + " " + path);
    }

    @Override
    public boolean knows(String method, String path) {
        return this.method.equals(method) && this.path.equals(path);
    }

    @Override
    public Answer ask(PlainRequest request) {
        return new Answer.Later(answer.apply(request).thenApply(text -> () -> reply(text)));
    }

    private static PlainReply reply(TextAnswer text) {
        var type = "text/plain; charset=utf-8";
        return new PlainReply.Written(text.status(), Map.of(), type, text.body());
    }
}
