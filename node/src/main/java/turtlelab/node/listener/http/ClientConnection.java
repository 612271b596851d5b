package turtlelab.node.listener.http;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import turtlelab.node.tls.TlsConnection;

/**
 * The connection of a long-running HTTP request. HTTP/1 reveals a disconnect only at the next
 * write, which may be hours away; this class can poll for it.
 */
public final class ClientConnection {
    private final EndPoint endPoint;
    private final long idleMillis;

    private ClientConnection(EndPoint endPoint) {
        this.endPoint = endPoint;
        this.idleMillis = endPoint.getIdleTimeout();
    }

    /** The connection of a request that {@link JavalinServer} took in. */
    public static ClientConnection of(HttpServletRequest request) {
        return of(ServletContextRequest.getServletContextRequest(request));
    }

    /** The connection of a request that has not reached a servlet yet. */
    public static ClientConnection of(Request inner) {
        return new ClientConnection(
                inner.getConnectionMetaData().getConnection().getEndPoint());
    }

    /** Disables the idle timeout. */
    public void disableIdleTimeout() {
        endPoint.setIdleTimeout(0);
    }

    /** Sets a shorter idle timeout, which counts from now. */
    public void shortenIdleTimeout(Duration timeout) {
        if (endPoint instanceof HandoffConnector.PrefixEndPoint prefixed) {
            prefixed.notIdle();
        }
        endPoint.setIdleTimeout(timeout.toMillis());
    }

    /** Restores the idle timeout for the next request. */
    public void restoreIdleTimeout() {
        endPoint.setIdleTimeout(idleMillis);
    }

    /**
     * Whether the client has closed its side. Call only after the whole body has been read, when no
     * other thread reads.
     */
    public boolean isDisconnected() {
        return endPoint instanceof HandoffConnector.PrefixEndPoint prefixed && prefixed.isDisconnected();
    }

    public boolean isSecure() {
        return tls().isPresent();
    }

    /** The user named by the client certificate, if certificate authentication is on. */
    public Optional<String> user() {
        return tls().flatMap(TlsConnection::user).filter(it -> !it.isEmpty());
    }

    private Optional<TlsConnection> tls() {
        return endPoint instanceof HandoffConnector.PrefixEndPoint prefixed ? prefixed.tls() : Optional.empty();
    }
}
