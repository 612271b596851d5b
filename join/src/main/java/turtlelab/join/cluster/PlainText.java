package turtlelab.join.cluster;

import java.io.IOException;
import java.time.Duration;
import turtlelab.join.base.Http;
import turtlelab.join.tls.Tls;

/**
 * A sender of HTTP requests to members, which rejects HTTPS URLs when TLS is not configured.
 */
public final class PlainText {
    /**
 * The error for members that require TLS.
 */
    public static final String NO_TLS = "automatic joining works over http:// only";

    private PlainText() {}

    /**
 * Thrown when no request was sent, so nothing is known about the member.
 */
    static final class NotTried extends IOException {
        private static final long serialVersionUID = 1;

        NotTried() {
            super(NO_TLS);
        }
    }

    static Http.Reply send(Http.Request request, Duration limit, Tls tls) throws IOException {
        if (Tls.isWantedBy(request.url()) && tls.equals(Tls.NONE)) {
            throw new NotTried();
        }
        return Http.send(request, limit, tls);
    }
}
