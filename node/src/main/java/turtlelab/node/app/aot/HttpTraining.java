package turtlelab.node.app.aot;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.node.base.TimeSource;

/**
 * A client that sends each kind of HTTP/1.1 request once. An error response is a failure, since the
 * intended code path was then not trained.
 */
final class HttpTraining implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final CountDownLatch NEVER = new CountDownLatch(1);
    private static final int MIN_ERROR_STATUS = 400;
    private static final String JSON_PUT = "{\"key\":\"a2V5\",\"value\":\"dmFsdWU=\"}";
    private static final String JSON_GET = "{\"key\":\"a2V5\"}";
    private static final String FORM = "value=" + "turtle..".repeat(32);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> urls;

    /**
     * @param urls of the nodes' client ports
     */
    HttpTraining(List<String> urls) {
        this.urls = List.copyOf(urls);
    }

    void awaitHealth() throws IOException, InterruptedException {
        long deadline = TimeSource.SYSTEM.deadline(TIMEOUT);
        while (!isHealthy(urls.getFirst())) {
            if (TimeSource.SYSTEM.isPast(deadline)) {
                throw new IOException("the node is not healthy within " + TIMEOUT);
            }
            var _ = NEVER.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** A node that does not listen yet is not healthy yet. */
    boolean isHealthy(String url) throws IOException, InterruptedException {
        try {
            return send(request(url + "/health")) == 200;
        } catch (ConnectException _) {
            return false;
        }
    }

    /** Every kind of request at least once. */
    void sendAll() throws IOException, InterruptedException {
        var url = urls.getFirst();
        expect(post(url + "/v3/maintenance/status", "{}"));
        expect(post(url + "/v3/cluster/member/list", "{}"));
        expect(request(url + "/v2/keys/key?value=1").PUT(BodyPublishers.noBody()));
        expect(request(url + "/v2/keys/key"));
        expect(request(url + "/v2/keys/key")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(BodyPublishers.ofString(FORM)));
        expect(post(url + "/v3/kv/put", JSON_PUT));
        expect(post(url + "/v3/kv/range", JSON_GET));
        expect(request(url + "/v2/members"));
        expect(request(url + "/health?exclude=NOSPACE"));
        expect(request(url + "/metrics"));
    }

    @Override
    public void close() {
        http.close();
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT);
    }

    private static HttpRequest.Builder post(String url, String body) {
        return request(url).POST(BodyPublishers.ofString(body));
    }

    private void expect(HttpRequest.Builder request) throws IOException, InterruptedException {
        int status = send(request);
        if (status >= MIN_ERROR_STATUS) {
            throw new IOException("%s returned %d".formatted(request.build().uri(), status));
        }
    }

    private int send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }
}
