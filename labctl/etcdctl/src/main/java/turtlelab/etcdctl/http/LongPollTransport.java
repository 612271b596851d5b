package turtlelab.etcdctl.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A client whose timeout covers only the response headers. That needs the JDK's HttpClient, which
 * is slower to load. It never retries a write.
 */
public final class LongPollTransport {

    private static final Duration FOR_EVER = Duration.ofDays(365);

    /** Extra time for the first request, to load the client's classes on a busy machine. */
    private static final Duration LOADING = Duration.ofSeconds(3);

    private final HttpTransport transport;
    private final Duration limit;
    private final HttpClient http;
    private Duration loading = LOADING;

    /** Uses this transport's credentials, and its timeout for connecting and for the headers. */
    public LongPollTransport(HttpTransport transport) {
        this.transport = transport;
        this.limit = transport.timeout().isPositive() ? transport.timeout() : FOR_EVER;
        this.http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .sslContext(transport.tls().context())
                        .connectTimeout(this.limit)
                        .build();
    }

    /** Sends a request to this endpoint. */
    public V2StreamingReply send(String endpoint, V2HttpRequest request)
            throws NoReplyException, InterruptedException {
        if (SocketHttpCall.isNeededFor(endpoint)) {
            return new SocketHttpCall(transport, endpoint).open(request);
        }
        var url = URI.create(endpoint + request.path());
        var builder = HttpRequest.newBuilder(url).method(request.method().name(), body(request));
        if (!request.type().isEmpty()) builder.header("Content-Type", request.type());
        transport.authorization().ifPresent(it -> builder.header("Authorization", it));
        var response = http.sendAsync(builder.build(), BodyHandlers.ofInputStream());
        try {
            return opened(response.get(timeout().toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            response.cancel(true);
            throw NoReplyException.timedOut(endpoint);
        } catch (ExecutionException e) {
            throw noReply(url, e);
        }
    }

    /** Returns the timeout, extended for class loading on the first call. */
    private Duration timeout() {
        var timeout = limit.plus(loading);
        loading = Duration.ZERO;
        return timeout;
    }

    private static BodyPublisher body(V2HttpRequest request) {
        return request.body().isEmpty()
                ? BodyPublishers.noBody()
                : BodyPublishers.ofString(request.body());
    }

    private static NoReplyException noReply(URI url, ExecutionException e) {
        return switch (e.getCause()) {
            case ConnectException refused -> NoReplyException.notConnected(url, refused);
            case HttpConnectTimeoutException late -> NoReplyException.notConnected(url, late);
            case IOException _ -> NoReplyException.eof();
            case null, default -> throw new IllegalStateException(e);
        };
    }

    private static V2StreamingReply opened(HttpResponse<InputStream> response) {
        long index = response.headers().firstValueAsLong("X-Etcd-Index").orElse(0);
        return new V2StreamingReply(response.statusCode(), index, response.body());
    }
}
