package turtlelab.node.front.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import turtlelab.node.tls.Tunnel;

/**
 * The connection of a long-running HTTP request. HTTP/1 reveals a disconnect only at the next write, which may be hours away; this class can poll for it.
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

    /**
 * The connection of a request that has not reached a servlet yet.
 */
    public static ClientLine of(Request inner) {
        return new ClientLine(inner.getConnectionMetaData().getConnection().getEndPoint());
    }

    /**
 * Disables the idle timeout.
 */
    public void stayOpen() {
        endPoint.setIdleTimeout(0);
    }

    /**
 * Restores the idle timeout for the next request.
 */
    public void restore() {
        endPoint.setIdleTimeout(idleMillis);
    }

    /**
 * Whether the client has closed its side. Call only after the whole body has been read, when no other thread reads.
 */
    public boolean isGone() {
        return endPoint instanceof HandedConnector.PrefixEndPoint line && line.isGone();
    }

    public boolean isSecure() {
        return tunnel().isPresent();
    }

    /**
 * The user named by the client certificate, if certificate authentication is on.
 */
    public Optional<String> user() {
        return tunnel().flatMap(Tunnel::user).filter(it -> !it.isEmpty());
    }

    private Optional<Tunnel> tunnel() {
        return endPoint instanceof HandedConnector.PrefixEndPoint line
                ? line.tunnel()
                : Optional.empty();
    }
}
