package turtlelab.etcdctl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.http.HttpConnection;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.Tls;

/**
 * A sender of v2 requests to one endpoint at a time, with basic authentication and Go's errors.
 *
 * @param timeout for connecting and for the headers; none unless positive
 * @param credentials {@code user:password}, if required
 */
public record HttpTransport(Duration timeout, Optional<String> credentials, Tls tls) {
    private static final int MAX_REDIRECTS = 10;

    /** Sends a request and reads the whole response. */
    public V2Reply execute(String endpoint, V2HttpRequest request) throws NoReplyException {
        return open(endpoint, request, limit()).reply();
    }

    /** Sends a request whose body may take indefinitely. */
    public V2StreamingReply longPoll(String endpoint, V2HttpRequest request)
            throws NoReplyException, InterruptedException {
        try {
            return open(endpoint, request, HttpConnection.UNLIMITED);
        } catch (NoReplyException e) {
            if (Thread.interrupted()) throw new InterruptedException();
            throw e;
        }
    }

    /** A read follows redirects; the password goes only to the endpoint itself. */
    private V2StreamingReply open(String endpoint, V2HttpRequest request, Duration bodyTimeout)
            throws NoReplyException {
        var base = SocketUrl.parse(endpoint).map(it -> "http://" + it.host()).orElse(endpoint);
        var url = base + request.path();
        for (int redirects = 0; ; redirects++) {
            boolean isOwn = url.startsWith(base + "/");
            var connection = connect(isOwn ? endpoint : url);
            try {
                var message = new SimpleHttp.Request(request.method().name(), url, request.type(), request.body());
                var response = connection.send(message.withToken(isOwn ? authorization() : ""), limit());
                var location = response.status() / 100 == 3 ? response.header("Location") : "";
                if (!request.isRetryable()
                        || redirects == MAX_REDIRECTS
                        || !(location.startsWith("/")
                                || location.startsWith(URI.create(url).getScheme() + ":"))) {
                    var index = response.header("X-Etcd-Index");
                    return new V2StreamingReply(
                            response.status(),
                            index.matches("\\d{1,18}") ? Long.parseLong(index) : 0,
                            response.body(bodyTimeout));
                }
                url = URI.create(url).resolve(location).toString();
                connection.close();
            } catch (IOException | IllegalArgumentException e) {
                connection.close();
                throw switch (e) {
                    case SSLHandshakeException rejected -> notConnected(endpoint, rejected);
                    case SocketTimeoutException _ -> NoReplyException.timedOut(endpoint);
                    default -> NoReplyException.eof();
                };
            }
        }
    }

    private HttpConnection connect(String url) throws NoReplyException {
        try {
            return HttpConnection.open(url, tls, limit(), limit());
        } catch (IOException e) {
            throw notConnected(url, e);
        }
    }

    private static NoReplyException notConnected(String url, IOException cause) {
        return SocketUrl.parse(url)
                .map(it -> NoReplyException.notConnected(it, cause))
                .orElseGet(() -> NoReplyException.notConnected(URI.create(url), cause));
    }

    private Duration limit() {
        return timeout.isPositive() ? timeout : HttpConnection.UNLIMITED;
    }

    private String authorization() {
        return credentials
                .map(it -> "Basic " + Base64.getEncoder().encodeToString(it.getBytes(UTF_8)))
                .orElse("");
    }
}
