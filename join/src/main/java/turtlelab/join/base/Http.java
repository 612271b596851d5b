package turtlelab.join.base;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import turtlelab.join.tls.Tls;

/**
 * HTTP as this module needs it: one request, one bounded answer, a deadline, no proxy and no
 * redirect. The JDK's old client, because the new one costs a node half a second of its start.
 */
public final class Http {
    private static final int LONGEST_ANSWER = 4 << 20;
    private static final int LONGEST_CONNECT_MILLIS = 2_000;

    private Http() {}

    /**
     * What to send.
     *
     * @param body with its content type; empty for none
     * @param repeatable whether the JDK may send it again, unasked, when a connection breaks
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

        /** For a request with a body that must not be carried out twice, or may be. */
        public Request repeatable(boolean may) {
            return new Request(method, url, contentType, body, token, may);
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
     * What came back, whatever the status.
     *
     * @param clusterId etcd's header with the cluster's identity, in hexadecimal; may be empty
     */
    public record Reply(int status, String body, String clusterId) {}

    /** Somebody listens there, and has not answered in time: late, or hung, but not gone. */
    public static final class Silent extends SocketTimeoutException {
        private static final long serialVersionUID = 1;

        private Silent(SocketTimeoutException late) {
            super(late.getMessage());
            initCause(late);
        }
    }

    /**
     * Sends and waits.
     *
     * @param limit of connecting and of each wait for bytes
     * @throws Silent when somebody listens and gave no whole answer in time
     * @throws IOException when no whole answer came; the message says why in a phrase
     */
    public static Reply send(Request request, Duration limit) throws IOException {
        return send(request, limit, Tls.NONE);
    }

    /** The same with certificates, where the URL wants them. */
    public static Reply send(Request request, Duration limit, Tls tls) throws IOException {
        var reply = sendOnce(request, limit, tls);
        // The JDK drops the text of this refusal of a streamed request. Nothing was done.
        return reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED && !request.repeatable()
                ? sendOnce(request.repeatable(true), limit, tls)
                : reply;
    }

    private static Reply sendOnce(Request request, Duration limit, Tls tls) throws IOException {
        var connection = open(request, limit, tls);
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
            try (var in = status < 400 ? connection.getInputStream() : failure(connection)) {
                var cluster = connection.getHeaderField("X-Etcd-Cluster-Id");
                return new Reply(status, text(in), cluster == null ? "" : cluster);
            }
        } catch (SocketTimeoutException e) {
            throw new Silent(e);
        }
    }

    private static HttpURLConnection open(Request request, Duration limit, Tls tls)
            throws IOException {
        HttpURLConnection connection;
        try {
            connection = tls.open(URI.create(request.url()));
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new IOException("not an HTTP address: " + request.url(), e);
        }
        var millis = (int) Math.min(limit.toMillis(), Integer.MAX_VALUE);
        connection.setRequestMethod(request.method());
        connection.setConnectTimeout(Math.min(millis, LONGEST_CONNECT_MILLIS));
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        if (!request.token().isEmpty()) {
            connection.setRequestProperty("Authorization", request.token());
        }
        if (!request.contentType().isEmpty()) {
            connection.setRequestProperty("Content-Type", request.contentType());
            connection.setDoOutput(true);
        }
        if (!request.repeatable()) { // what is streamed, the JDK does not send again
            connection.setFixedLengthStreamingMode(
                    request.body().getBytes(StandardCharsets.UTF_8).length);
        }
        return connection;
    }

    private static @Nullable InputStream failure(HttpURLConnection connection) {
        return connection.getErrorStream();
    }

    private static String text(@Nullable InputStream in) throws IOException {
        var bytes = in == null ? new byte[0] : in.readNBytes(LONGEST_ANSWER);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
