package turtlelab.node.http.v2.wire;

import io.javalin.http.Context;
import turtlelab.node.auth.V2Credentials;
import turtlelab.node.listener.http.ClientConnection;

/**
 * A resolver of a v2 request's caller: from the Authorization header, else from the client
 * certificate.
 */
public final class V2Callers {
    private V2Callers() {}

    public static V2Credentials of(Context request) {
        var fromHeader = V2Credentials.of(request.header("Authorization"));
        return fromHeader instanceof V2Credentials.Anonymous
                ? ClientConnection.of(request.req())
                        .user()
                        .<V2Credentials>map(V2Credentials.Certified::new)
                        .orElse(fromHeader)
                : fromHeader;
    }
}
