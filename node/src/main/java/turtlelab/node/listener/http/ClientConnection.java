package turtlelab.node.listener.http;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import turtlelab.node.tls.TlsConnection;

/**
 * The connection of a long-running HTTP request. HTTP/1 reveals a disconnect only at the next
 * write, which may be hours away; this class can poll for it.
 */
public final class ClientConnection {
    /** How often a waiting request checks whether its client is still connected. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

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
        setIdleTimeout(timeout.toMillis());
    }

    /** Restores the idle timeout, which counts from now. */
    public void restoreIdleTimeout() {
        setIdleTimeout(idleMillis);
    }

    private void setIdleTimeout(long millis) {
        if (endPoint instanceof HandoffConnector.PrefixEndPoint prefixed) {
            prefixed.notIdle();
        }
        endPoint.setIdleTimeout(millis);
    }

    /** Whether a write waits until the client reads. */
    public boolean isWriteBlocked() {
        return endPoint instanceof AbstractEndPoint socket
                && socket.getWriteFlusher().isPending();
    }

    /**
     * Whether the client has closed its side. Call only after the whole body has been read, when no
     * other thread reads.
     */
    public boolean isDisconnected() {
        return endPoint instanceof HandoffConnector.PrefixEndPoint prefixed && prefixed.isDisconnected();
    }

    /** Waits for a future that never fails, during which the client is not idle. Throws if the client disconnects. */
    public void awaitWhileConnected(CompletableFuture<?> future) throws EofException, InterruptedException {
        while (!isDoneWithin(future, POLL_INTERVAL.toNanos())) {
            if (isDisconnected()) {
                throw new EofException();
            }
            restoreIdleTimeout();
        }
    }

    /** Waits for a future that never fails, until the next poll of a connection is due. */
    public static boolean isDoneWithin(CompletableFuture<?> future, long nanos) throws InterruptedException {
        try {
            future.get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("this future never fails", e);
        }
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
