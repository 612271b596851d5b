package turtlelab.common.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.common.http.HttpConnection;

/** A watch on all keys of one node, through the v3 JSON gateway. */
public final class AllKeysWatch implements AutoCloseable {

    private final BufferedReader lines;

    /** One change; the value is empty when the key was deleted. */
    public record Change(long revision, String key, Optional<String> value, long lease) {
        public boolean leased() {
            return lease != 0;
        }
    }

    /** Thrown when the node rejects or cancels the watch. */
    public static final class CanceledException extends IOException {
        private static final long serialVersionUID = 1;

        private final long compacted;

        CanceledException(long compacted) {
            this.compacted = compacted;
        }

        /** The compaction revision, if compaction is the cause; otherwise 0. */
        public long compacted() {
            return compacted;
        }
    }

    /** Begins with this revision, at the client's first URL. The client's timeout applies only to opening the watch. */
    public AllKeysWatch(GatewayCluster cluster, long from) throws IOException, GatewayException {
        this(cluster, from, HttpConnection.UNLIMITED);
    }

    /** Does the same, but {@link #next} throws a {@code SocketTimeoutException} after this time without a response. */
    public AllKeysWatch(GatewayCluster cluster, long from, Duration idleTimeout) throws IOException, GatewayException {
        var watch = new HashMap<String, Object>(GatewayJson.prefixRange(""));
        watch.put("start_revision", from);
        watch.put("fragment", true);
        var body = cluster.stream("/v3/watch", Map.of("create_request", watch), idleTimeout);
        lines = new BufferedReader(new InputStreamReader(body, UTF_8));
    }

    /** Blocks until the next watch response, which may have no events, or an interrupt. */
    public List<Change> next() throws IOException {
        var result = Json.read(Objects.requireNonNullElse(lines.readLine(), "")).path("result");
        if (result.isMissingNode() || result.path("canceled").asBoolean()) {
            throw new CanceledException(result.path("compact_revision").asLong());
        }
        return result.path("events").valueStream().map(AllKeysWatch::change).toList();
    }

    private static Change change(JsonNode event) {
        var item = RemoteKeySpace.Item.of(event.path("kv"));
        boolean isDeleted = event.path("type").asText().equals("DELETE");
        return new Change(
                item.modified(), item.key(), isDeleted ? Optional.empty() : Optional.of(item.value()), item.lease());
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
