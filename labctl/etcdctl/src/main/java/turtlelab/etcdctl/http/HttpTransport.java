package turtlelab.etcdctl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import turtlelab.common.tls.Tls;

/**
 * An HTTP client for one endpoint at a time, without automatic retries.
 *
 * <p>Uses HttpURLConnection, since HttpClient takes half a second longer to load.
 *
 * @param timeout the connect timeout and the read timeout; none unless positive
 * @param credentials {@code user:password}, if required
 */
public record HttpTransport(Duration timeout, Optional<String> credentials, Tls tls) {

    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int NO_LIMIT = 0;

    /** Sends a request to this endpoint. */
    public V2Reply execute(String endpoint, V2HttpRequest request) throws NoReplyException {
        if (SocketHttpCall.isNeededFor(endpoint)) {
            return new SocketHttpCall(this, endpoint).send(request);
        }
        var url = URI.create(endpoint + request.path());
        boolean isConnected = false;
        HttpURLConnection connection = null;
        try {
            connection = open(url, request);
            connection.connect();
            isConnected = true;
            writeBody(connection, request);
            var reply = reply(connection);
            boolean isBodyHidden = reply.status() == UNAUTHORIZED && !request.isRetryable();
            return isBodyHidden ? resend(endpoint, request) : reply;
        } catch (NoReplyException e) {
            throw e;
        } catch (IOException e) {
            if (!isConnected || e instanceof SSLHandshakeException)
                throw NoReplyException.notConnected(url, e);
            throw e instanceof SocketTimeoutException
                    ? NoReplyException.timedOut(endpoint)
                    : NoReplyException.eof();
        } finally {
            if (connection != null) connection.disconnect();
        }
    }

    /**
     * HttpURLConnection hides the body of a 401 response to a write. The write was rejected, so it
     * is safe to resend with the other client.
     */
    private V2Reply resend(String endpoint, V2HttpRequest request) throws NoReplyException {
        try (var response = new LongPollTransport(this).send(endpoint, request)) {
            return response.reply();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw NoReplyException.eof();
        }
    }

    private HttpURLConnection open(URI url, V2HttpRequest request) throws IOException {
        var connection = tls.open(url);
        int millis = timeout.isPositive() ? (int) Math.max(1, timeout.toMillis()) : NO_LIMIT;
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setUseCaches(false);
        connection.setInstanceFollowRedirects(request.isRetryable());
        connection.setRequestMethod(request.method().name());
        authorization().ifPresent(it -> connection.setRequestProperty("Authorization", it));
        if (!request.isRetryable()) {
            connection.setDoOutput(true);
            if (!request.type().isEmpty()) {
                connection.setRequestProperty("Content-Type", request.type());
            }
            // With a fixed length the JDK does not send it again behind our back.
            connection.setFixedLengthStreamingMode(request.body().getBytes(UTF_8).length);
        }
        return connection;
    }

    Optional<String> authorization() {
        return credentials.map(
                it -> "Basic " + Base64.getEncoder().encodeToString(it.getBytes(UTF_8)));
    }

    private static void writeBody(HttpURLConnection connection, V2HttpRequest request)
            throws IOException {
        if (!request.isRetryable()) {
            try (var out = connection.getOutputStream()) {
                out.write(request.body().getBytes(UTF_8));
            }
        }
    }

    private static V2Reply reply(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (var body =
                status < BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream()) {
            var text = body == null ? "" : text(body);
            return new V2Reply(status, text, connection.getHeaderFieldLong("X-Etcd-Index", 0));
        }
    }

    private static String text(InputStream body) throws IOException {
        return new String(body.readAllBytes(), UTF_8);
    }
}
