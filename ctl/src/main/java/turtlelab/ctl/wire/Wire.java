package turtlelab.ctl.wire;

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
import turtlelab.join.base.SocketUrl;
import turtlelab.join.tls.Tls;

/**
 * An HTTP client for one endpoint at a time, without automatic retries. <p>Uses HttpURLConnection, since HttpClient takes half a second longer to load.
 * @param limit the connect timeout and the read timeout; none unless positive
 * @param credentials {@code user:password}, if required
 */
public record Wire(Duration limit, Optional<String> credentials, Tls tls) {

    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int NO_LIMIT = 0;

    /**
 * Sends a request to this endpoint.
 */
    public Reply ask(String endpoint, Request request) throws NoReply {
        if (SocketUrl.parse(endpoint).isPresent()) {
            return new SocketCall(this, endpoint).ask(request);
        }
        var url = URI.create(endpoint + request.path());
        boolean isConnected = false;
        HttpURLConnection connection = null;
        try {
            connection = open(url, request);
            connection.connect();
            isConnected = true;
            send(connection, request);
            var reply = reply(connection);
            boolean isUntold = reply.status() == UNAUTHORIZED && !request.mayBeRepeated();
            return isUntold ? askAgain(endpoint, request) : reply;
        } catch (NoReply e) {
            throw e;
        } catch (IOException e) {
            if (!isConnected || e instanceof SSLHandshakeException)
                throw NoReply.notConnected(url, e);
            throw e instanceof SocketTimeoutException
                    ? NoReply.tooLate(endpoint)
                    : NoReply.cutOff();
        } finally {
            if (connection != null) connection.disconnect();
        }
    }

    /**
 * HttpURLConnection hides the body of a 401 response to a write. The write was rejected, so it is safe to resend with the other client.
 */
    private Reply askAgain(String endpoint, Request request) throws NoReply {
        try (var answer = new LongPoll(this).ask(endpoint, request)) {
            return answer.reply();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw NoReply.cutOff();
        }
    }

    private HttpURLConnection open(URI url, Request request) throws IOException {
        var connection = tls.open(url);
        int millis = limit.isPositive() ? (int) Math.max(1, limit.toMillis()) : NO_LIMIT;
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setUseCaches(false);
        connection.setInstanceFollowRedirects(request.mayBeRepeated());
        connection.setRequestMethod(request.method().name());
        authorization().ifPresent(it -> connection.setRequestProperty("Authorization", it));
        if (!request.mayBeRepeated()) {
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

    private static void send(HttpURLConnection connection, Request request) throws IOException {
        if (!request.mayBeRepeated()) {
            try (var out = connection.getOutputStream()) {
                out.write(request.body().getBytes(UTF_8));
            }
        }
    }

    private static Reply reply(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (var body =
                status < BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream()) {
            var text = body == null ? "" : text(body);
            return new Reply(status, text, connection.getHeaderFieldLong("X-Etcd-Index", 0));
        }
    }

    private static String text(InputStream body) throws IOException {
        return new String(body.readAllBytes(), UTF_8);
    }
}
