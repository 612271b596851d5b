package turtlelab.node.front.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import turtlelab.node.tls.Tunnel;

/**
 * The connection below an HTTP request whose answer takes as long as its client wants. HTTP/1 says
 * nothing of a client that has gone until the next write, which may be hours away; this one can
 * look.
 */
public final class ClientLine {
    private final EndPoint endPoint;
    private final long idleMillis;

    private ClientLine(EndPoint endPoint) {
        this.endPoint = endPoint;
        this.idleMillis = endPoint.getIdleTimeout();
    }

    /** The connection of a request that {@link HttpServer} took in. */
    public static ClientLine of(HttpServletRequest request) {
        return of(ServletContextRequest.getServletContextRequest(request));
    }

    /** The same before it has come to a servlet. */
    public static ClientLine of(Request inner) {
        return new ClientLine(inner.getConnectionMetaData().getConnection().getEndPoint());
    }

    /** From now on nobody is cut off for silence. */
    public void stayOpen() {
        endPoint.setIdleTimeout(0);
    }

    /** The next request on this connection is as impatient as ever. */
    public void restore() {
        endPoint.setIdleTimeout(idleMillis);
    }

    /**
     * Whether the client has closed its side. To be asked only while nobody else reads: when the
     * whole body has been read.
     */
    public boolean isGone() {
        return endPoint instanceof HandedConnector.PrefixEndPoint line && line.isGone();
    }

    public boolean isSecure() {
        return tunnel().isPresent();
    }

    /** The user that the client's certificate names, where certificates do. */
    public Optional<String> user() {
        return tunnel().flatMap(Tunnel::user).filter(it -> !it.isEmpty());
    }

    private Optional<Tunnel> tunnel() {
        return endPoint instanceof HandedConnector.PrefixEndPoint line
                ? line.tunnel()
                : Optional.empty();
    }
}
