package turtlelab.node.soak.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakKeyState;

/** The v2 key space over HTTP; a swap is a compareAndSwap. */
final class SoakV2Keys implements SoakKeys {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final SoakCluster soakCluster;
    private final RandomGenerator random;

    SoakV2Keys(SoakCluster soakCluster, RandomGenerator random) {
        this.soakCluster = soakCluster;
        this.random = random;
    }

    @Override
    public WriteResult put(String key, String value) {
        return write(put(request(key, ""), value));
    }

    /** A missing key counts as deleted. */
    @Override
    public WriteResult delete(String key) {
        try {
            var reply = send(request(key, "").DELETE());
            return reply.status() == 404
                    ? new WriteResult.Done(reply.body().path("index").asLong())
                    : reply.result();
        } catch (IOException e) {
            return WriteResult.of(e.toString(), e);
        }
    }

    @Override
    public WriteResult swap(String key, Optional<SoakKeyState> seen, String value) {
        var condition = seen.map(it -> "?prevIndex=" + it.modified()).orElse("?prevExist=false");
        return write(put(request(key, condition), value));
    }

    @Override
    public ReadResult get(String key) {
        try {
            var result = send(request(key, "?quorum=true").GET());
            return switch (result.status()) {
                case 200 ->
                    new ReadResult.Found(
                            Optional.of(SoakKeyState.of(result.body().path("node"))));
                case 404 -> new ReadResult.Found(Optional.empty());
                default -> new ReadResult.Failed(result.toString());
            };
        } catch (IOException e) {
            return new ReadResult.Failed(e.toString());
        }
    }

    private static WriteResult write(HttpRequest.Builder request) {
        try {
            return send(request).result();
        } catch (IOException e) {
            return WriteResult.of(e.toString(), e);
        }
    }

    private record Reply(int status, JsonNode body) {
        WriteResult result() {
            var text = body.toString();
            return switch (status) {
                case 200, 201 ->
                    new WriteResult.Done(body.path("node").path("modifiedIndex").asLong());
                case 404, 412 -> new WriteResult.Refused(text);
                default ->
                    text.contains(EtcdError.NO_LEADER.text())
                            ? new WriteResult.Refused(text)
                            : new WriteResult.Unknown(text);
            };
        }
    }

    private static Reply send(HttpRequest.Builder request) throws IOException {
        try {
            var result = HTTP.send(request.build(), BodyHandlers.ofString());
            return new Reply(result.statusCode(), JSON.readTree(result.body()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private HttpRequest.Builder request(String key, String query) {
        var url = soakCluster.any(random).node().clientUrl();
        return HttpRequest.newBuilder(URI.create(url + "/v2/keys" + key + query))
                .timeout(TIMEOUT);
    }

    private static HttpRequest.Builder put(HttpRequest.Builder request, String value) {
        return request.header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(BodyPublishers.ofString("value=" + value));
    }
}
