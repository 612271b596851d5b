package turtlelab.node.http.v2.wire;

import io.javalin.http.Context;
import turtlelab.node.auth.Caller;
import turtlelab.node.front.http.ClientLine;

/**
 * A resolver of a v2 request's caller: from the Authorization header, else from the client certificate.
 */
public final class Callers {
    private Callers() {}

    public static Caller of(Context request) {
        var said = Caller.of(request.header("Authorization"));
        return said instanceof Caller.Nobody
                ? ClientLine.of(request.req())
                        .user()
                        .<Caller>map(Caller.Certified::new)
                        .orElse(said)
                : said;
    }
}
