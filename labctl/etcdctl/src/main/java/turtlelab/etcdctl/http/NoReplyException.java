package turtlelab.etcdctl.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.tls.TlsErrors;

/** Thrown when an endpoint does not respond; the message is Go's. */
public final class NoReplyException extends IOException {

    private static final long serialVersionUID = 1;

    private final boolean wasSent;

    public NoReplyException(String message, boolean wasSent) {
        super(message);
        this.wasSent = wasSent;
    }

    /** Connecting failed, and nothing was sent. */
    static NoReplyException notConnected(URI url, IOException e) {
        return new NoReplyException(dialError(url, e), false);
    }

    /** The same of a Unix socket. */
    static NoReplyException notConnected(SocketUrl url, IOException e) {
        var why = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        return new NoReplyException(
                TlsErrors.describe(e).orElse("dial unix " + url.file() + ": connect: " + why), false);
    }

    private static String dialError(URI url, IOException e) {
        var place = "dial tcp " + address(url) + ": ";
        return switch (e) {
            case UnknownHostException _ -> noSuchHost(url);
            case SocketTimeoutException _ -> place + "i/o timeout";
            case NoRouteToHostException _ -> place + "connect: no route to host";
            case ConnectException _ -> place + "connect: connection refused";
            default -> TlsErrors.describe(e).orElse(place + e.getMessage());
        };
    }

    private static String noSuchHost(URI url) {
        return "dial tcp: lookup " + UrlAuthority.of(url).host() + ": no such host";
    }

    private static String address(URI url) {
        var port = UrlAuthority.of(url).port() < 0
                ? ":80"
                : ":" + UrlAuthority.of(url).port();
        try {
            var address = InetAddress.getByName(UrlAuthority.of(url).host()).getHostAddress();
            return (address.contains(":") ? "[" + address + "]" : address) + port;
        } catch (UnknownHostException _) { // then its name must do
            return UrlAuthority.of(url).host() + port;
        }
    }

    /** Nothing came back in time. */
    static NoReplyException timedOut(String endpoint) {
        return new NoReplyException("client: endpoint " + endpoint + " exceeded header timeout", true);
    }

    /** The connection closed before the response was complete. */
    static NoReplyException eof() {
        return new NoReplyException("EOF", true);
    }

    /** Whether the member may have received and applied the request. */
    public boolean wasSent() {
        return wasSent;
    }

    public String text() {
        var text = getMessage();
        return text == null ? "" : text;
    }
}
