package turtlelab.node.night.client;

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
import turtlelab.node.night.cluster.Held;
import turtlelab.node.night.cluster.Turtles;

/**
 * The v2 key space over HTTP; a swap is a compareAndSwap.
 */
final class V2Keys implements Keys {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Turtles turtles;
    private final RandomGenerator chance;

    V2Keys(Turtles turtles, RandomGenerator chance) {
        this.turtles = turtles;
        this.chance = chance;
    }

    @Override
    public Answer put(String key, String value) {
        return write(put(request(key, ""), value));
    }

    /**
 * A missing key counts as deleted.
 */
    @Override
    public Answer delete(String key) {
        try {
            var reply = send(request(key, "").DELETE());
            return reply.status() == 404
                    ? new Answer.Done(reply.body().path("index").asLong())
                    : reply.answer();
        } catch (IOException e) {
            return Answer.of(e.toString(), e);
        }
    }

    @Override
    public Answer swap(String key, Optional<Held> seen, String value) {
        var condition = seen.map(it -> "?prevIndex=" + it.modified()).orElse("?prevExist=false");
        return write(put(request(key, condition), value));
    }

    @Override
    public Seen get(String key) {
        try {
            var answer = send(request(key, "?quorum=true").GET());
            return switch (answer.status()) {
                case 200 -> new Seen.Found(Optional.of(Held.of(answer.body().path("node"))));
                case 404 -> new Seen.Found(Optional.empty());
                default -> new Seen.Nothing(answer.toString());
            };
        } catch (IOException e) {
            return new Seen.Nothing(e.toString());
        }
    }

    private static Answer write(HttpRequest.Builder request) {
        try {
            return send(request).answer();
        } catch (IOException e) {
            return Answer.of(e.toString(), e);
        }
    }

    private record Reply(int status, JsonNode body) {
        Answer answer() {
            var text = body.toString();
            return switch (status) {
                case 200, 201 -> new Answer.Done(body.path("node").path("modifiedIndex").asLong());
                case 404, 412 -> new Answer.Refused(text);
                default ->
                        text.contains(EtcdError.NO_LEADER.text())
                                ? new Answer.Refused(text)
                                : new Answer.Unknown(text);
            };
        }
    }

    private static Reply send(HttpRequest.Builder request) throws IOException {
        try {
            var answer = HTTP.send(request.build(), BodyHandlers.ofString());
            return new Reply(answer.statusCode(), JSON.readTree(answer.body()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private HttpRequest.Builder request(String key, String query) {
        var url = turtles.any(chance).node().clientUrl();
        return HttpRequest.newBuilder(URI.create(url + "/v2/keys" + key + query)).timeout(PATIENCE);
    }

    private static HttpRequest.Builder put(HttpRequest.Builder request, String value) {
        return request.header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(BodyPublishers.ofString("value=" + value));
    }
}
