package turtlelab.labctl.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.classroom.lesson.check.ServedRequest;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.Login;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;

/** A reader of one node's keys, leases and permissions. Its reads of keys need no quorum. */
record StoreProbe(LiveLab lab, NodeSpec node) {
    /** The key that is written to measure the write latency. */
    static final String LATENCY_KEY = "lesson-probe";

    /** A limit or lease ID that tells our requests from the learner's in the log. */
    private static final int MARKER = 1_000_003;

    private static final int MAX_VALUE = 1000;
    private static final int MAX_LEASES = 20;
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    /** The current or an earlier version of a key. */
    record Version(String value, long modRevision, boolean leased) {}

    static boolean isOwn(ServedRequest request) {
        return request.content().contains(":" + MARKER)
                || request.content().startsWith("key:\"" + LATENCY_KEY + "\"");
    }

    /** Reads a key at this revision; 0 is the latest. */
    Optional<Version> get(String key, long revision) {
        return range(key, Map.of("revision", revision))
                .map(it -> it.path("kvs").path(0))
                .filter(it -> !it.isMissingNode())
                .map(StoreProbe::version);
    }

    private static Version version(JsonNode kv) {
        var value = Base64.getDecoder().decode(kv.path("value").asText());
        return new Version(
                new String(value, 0, Math.min(value.length, MAX_VALUE), UTF_8),
                kv.path("mod_revision").asLong(),
                kv.has("lease"));
    }

    Optional<Long> count(String prefix) {
        var end = prefix.getBytes(UTF_8);
        end[end.length - 1]++; // UTF-8 has no byte 0xff
        return range(
                        prefix,
                        Map.of(
                                "range_end",
                                Base64.getEncoder().encodeToString(end),
                                "count_only",
                                true))
                .map(it -> it.path("count").asLong());
    }

    private Optional<JsonNode> range(String key, Map<String, ?> more) {
        var body = new HashMap<String, Object>(more);
        body.putAll(read(key));
        return call("/v3/kv/range", body);
    }

    private static Map<String, ?> read(String key) {
        return Map.of("key", encoded(key), "serializable", true, "limit", MARKER);
    }

    /** The ID of the lease with the longest remaining TTL, as etcdctl prints it. */
    Optional<String> longestLease() {
        return call("/v3/lease/leases", Map.of()).stream()
                .flatMap(it -> it.path("leases").valueStream())
                .limit(MAX_LEASES)
                .flatMap(
                        it ->
                                call("/v3/lease/timetolive", Map.of("ID", it.path("ID").asText()))
                                        .stream())
                .max(Comparator.comparingLong(it -> it.path("TTL").asLong()))
                .map(it -> "%016x".formatted(it.path("ID").asLong()));
    }

    private Optional<JsonNode> call(String path, Map<String, ?> body) {
        return lab.client(node).call(path, body, it -> it).toOptional();
    }

    /**
     * Tests a permission. A transaction needs those of both branches, so nothing is written.
     *
     * @param probe {@code USER:PASSWORD read|write KEY}
     */
    String access(String probe) {
        var words = probe.split(" ", -1);
        var operation =
                words[1].equals("read")
                        ? Map.of("request_range", read(words[2]))
                        : Map.of("request_put", Map.of("key", encoded(words[2]), "lease", MARKER));
        var credentials =
                ClientCredentials.of(lab.tls(CertSubject.CLIENT_NO_CN), Login.parse(words[0]));
        var gateway =
                new GatewayCluster(
                        ClientConfig.of(List.of(lab.endpoint(node)), LOGIN_TIMEOUT)
                                .with(credentials));
        try {
            var _ = gateway.send("/v3/kv/txn", Map.of("failure", List.of(operation)), false);
            return "allowed";
        } catch (GatewayException e) {
            return e.isDenied() ? "denied" : "failed";
        } catch (IOException _) {
            return "failed";
        }
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
