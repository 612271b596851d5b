package turtlelab.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import turtlelab.common.tls.Tls;

/**
 * A client for requests with a complete, bounded response.
 *
 * @param timeout for the response's headers, and for each read of its body
 * @param keepAlive whether connections are reused
 */
public record SimpleHttp(Tls tls, Duration connectTimeout, Duration timeout, int maxResponseBytes, boolean keepAlive) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final ConnectionPool POOL = new ConnectionPool();

    /**
     * An HTTP request.
     *
     * @param body with its content type; empty for none
     * @param repeatable whether it may be resent if a reused connection turns out to be closed
     */
    public record Request(
            String method, String url, String contentType, String body, String token, boolean repeatable) {
        public Request(String method, String url, String contentType, String body) {
            this(method, url, contentType, body, "", true);
        }

        public Request withToken(String other) {
            return new Request(method, url, contentType, body, other, repeatable);
        }

        /** Sets whether a request with a body may be executed twice. */
        public Request repeatable(boolean allowed) {
            return new Request(method, url, contentType, body, token, allowed);
        }

        public static Request get(String url) {
            return new Request("GET", url, "", "");
        }

        public static Request delete(String url) {
            return new Request("DELETE", url, "", "");
        }

        public static Request putForm(String url, String form) {
            return new Request("PUT", url, "application/x-www-form-urlencoded", form);
        }

        public static Request postJson(String url, String json) {
            return new Request("POST", url, "application/json", json);
        }
    }

    /**
     * An HTTP response of any status.
     *
     * @param clusterId etcd's cluster ID header, in hexadecimal; may be empty
     */
    public record Reply(int status, String body, String clusterId) {}

    /** A client for repeated requests to members. */
    public static SimpleHttp forMembers(Tls tls, Duration timeout) {
        return new SimpleHttp(tls, toConnect(timeout), timeout, 64 << 20, true);
    }

    public SimpleHttp withConnectTimeout(Duration other) {
        return new SimpleHttp(tls, other, timeout, maxResponseBytes, keepAlive);
    }

    private static Duration toConnect(Duration timeout) {
        return timeout.compareTo(CONNECT_TIMEOUT) < 0 ? timeout : CONNECT_TIMEOUT;
    }

    /** Sends one request on a connection of its own, trusting the system's CAs. */
    public static Reply send(Request request, Duration timeout) throws IOException {
        return send(request, timeout, Tls.NONE);
    }

    /** Sends one request on a connection of its own. */
    public static Reply send(Request request, Duration timeout, Tls tls) throws IOException {
        return new SimpleHttp(tls, toConnect(timeout), timeout, 4 << 20, false).send(request);
    }

    /**
     * Sends a request and waits for the response.
     *
     * @throws ReadTimeoutException if the server is listening but did not respond in time
     * @throws IOException if no complete response arrived; the message is a short reason
     */
    public Reply send(Request request) throws IOException {
        var key = new ConnectionPool.Key(HttpConnection.server(request.url), Tls.isHttps(request.url), tls);
        var idle = keepAlive ? POOL.take(key) : Optional.<HttpConnection>empty();
        if (idle.isPresent()) {
            try {
                return exchange(key, idle.get(), request);
            } catch (IOException e) {
                if (!request.repeatable || e instanceof InterruptedIOException) {
                    throw e;
                }
            }
        }
        return exchange(key, HttpConnection.open(request.url, tls, connectTimeout, timeout), request);
    }

    private Reply exchange(ConnectionPool.Key key, HttpConnection connection, Request request) throws IOException {
        boolean keep = false;
        try {
            var response = connection.send(request, timeout);
            var body = response.body(timeout).readNBytes(maxResponseBytes + 1);
            if (body.length > maxResponseBytes) {
                throw new IOException("the response is larger than %d MiB".formatted(maxResponseBytes >> 20));
            }
            keep = keepAlive;
            return new Reply(response.status(), new String(body, UTF_8), response.header("X-Etcd-Cluster-Id"));
        } finally {
            if (keep) {
                POOL.release(key, connection);
            } else {
                connection.close();
            }
        }
    }

    /** Opens a response whose body may pause indefinitely; the caller closes it. */
    public InputStream stream(Request request) throws IOException {
        return stream(request, HttpConnection.UNLIMITED);
    }

    /** Opens a response whose reads time out when its body pauses for this long; the caller closes it. */
    public InputStream stream(Request request, Duration idleTimeout) throws IOException {
        var connection = HttpConnection.open(request.url, tls, connectTimeout, timeout);
        try {
            return connection.send(request, timeout).body(idleTimeout);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }
}
