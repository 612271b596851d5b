package turtlelab.common.base;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import turtlelab.common.tls.Tls;

/**
 * A minimal HTTP client: one request, a bounded response, a timeout, no proxy and no redirects. It
 * uses the JDK's old client, because the new one adds half a second to a node's start.
 */
public final class SimpleHttp {
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final int MAX_CONNECT_MILLIS = 2_000;

    private SimpleHttp() {}

    /**
     * An HTTP request.
     *
     * @param body with its content type; empty for none
     * @param repeatable whether the JDK may resend it automatically when a connection breaks
     */
    public record Request(
            String method,
            String url,
            String contentType,
            String body,
            String token,
            boolean repeatable) {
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

    /**
     * Thrown when the server accepted the connection but did not respond in time: it is slow or
     * hung.
     */
    public static final class ReadTimeoutException extends SocketTimeoutException {
        private static final long serialVersionUID = 1;

        private ReadTimeoutException(SocketTimeoutException cause) {
            super(cause.getMessage());
            initCause(cause);
        }
    }

    /**
     * Sends a request and waits for the response.
     *
     * @param timeout for connecting and for each read
     * @throws ReadTimeoutException if the server is listening but did not respond fully in time
     * @throws IOException if no complete response arrived; the message is a short reason
     */
    public static Reply send(Request request, Duration timeout) throws IOException {
        return send(request, timeout, Tls.NONE);
    }

    /** Sends a request, using these TLS settings for an HTTPS URL. */
    public static Reply send(Request request, Duration timeout, Tls tls) throws IOException {
        var reply = sendOnce(request, timeout, tls);
        // The JDK drops the body of a 401 for a streamed request. It had no effect, so resend.
        return reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED && !request.repeatable()
                ? sendOnce(request.repeatable(true), timeout, tls)
                : reply;
    }

    private static Reply sendOnce(Request request, Duration timeout, Tls tls) throws IOException {
        var connection = open(request, timeout, tls);
        try {
            connection.connect();
            return exchange(connection, request);
        } finally {
            connection.disconnect();
        }
    }

    private static Reply exchange(HttpURLConnection connection, Request request)
            throws IOException {
        try {
            if (connection.getDoOutput()) {
                try (var out = connection.getOutputStream()) {
                    out.write(request.body().getBytes(StandardCharsets.UTF_8));
                }
            }
            var status = connection.getResponseCode();
            try (var in = status < 400 ? connection.getInputStream() : errorStream(connection)) {
                var cluster = connection.getHeaderField("X-Etcd-Cluster-Id");
                return new Reply(status, text(in), cluster == null ? "" : cluster);
            }
        } catch (SocketTimeoutException e) {
            throw new ReadTimeoutException(e);
        }
    }

    private static HttpURLConnection open(Request request, Duration timeout, Tls tls)
            throws IOException {
        HttpURLConnection connection;
        try {
            connection = tls.open(URI.create(request.url()));
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new IOException("not an HTTP address: " + request.url(), e);
        }
        var millis = (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
        connection.setRequestMethod(request.method());
        connection.setConnectTimeout(Math.min(millis, MAX_CONNECT_MILLIS));
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        if (!request.token().isEmpty()) {
            connection.setRequestProperty("Authorization", request.token());
        }
        if (!request.contentType().isEmpty()) {
            connection.setRequestProperty("Content-Type", request.contentType());
            connection.setDoOutput(true);
        }
        if (!request.repeatable()) { // the JDK does not resend streamed requests
            connection.setFixedLengthStreamingMode(
                    request.body().getBytes(StandardCharsets.UTF_8).length);
        }
        return connection;
    }

    private static @Nullable InputStream errorStream(HttpURLConnection connection) {
        return connection.getErrorStream();
    }

    private static String text(@Nullable InputStream in) throws IOException {
        var bytes = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
