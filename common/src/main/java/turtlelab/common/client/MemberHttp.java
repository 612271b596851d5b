package turtlelab.common.client;

import java.io.IOException;
import java.time.Duration;
import turtlelab.common.base.SimpleHttp;
import turtlelab.common.tls.Tls;

/** A sender of HTTP requests to members, which rejects HTTPS URLs when TLS is not configured. */
public final class MemberHttp {
    /** The error for members that require TLS. */
    public static final String NO_TLS = "automatic joining works over http:// only";

    private MemberHttp() {}

    /** Thrown when no request was sent, so nothing is known about the member. */
    static final class TlsRequiredException extends IOException {
        private static final long serialVersionUID = 1;

        TlsRequiredException() {
            super(NO_TLS);
        }
    }

    static SimpleHttp.Reply send(SimpleHttp.Request request, Duration timeout, Tls tls)
            throws IOException {
        if (Tls.isHttps(request.url()) && tls.equals(Tls.NONE)) {
            throw new TlsRequiredException();
        }
        return SimpleHttp.send(request, timeout, tls);
    }
}
