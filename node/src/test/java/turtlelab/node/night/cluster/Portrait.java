package turtlelab.node.night.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A dump of one member's local data.
 * @param revision of the v3 keys
 * @param index of the v2 keys
 * @param keys of both APIs; v2 keys begin with a slash
 * @param rest leases and checksums, by label
 */
public record Portrait(
        String member,
        long revision,
        long index,
        SortedMap<String, Held> keys,
        SortedMap<String, String> rest) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MOST_TRIES = 20;
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    /**
 * Reads a dump, retrying if expiring leases changed the data meanwhile.
 * @throws io.grpc.StatusRuntimeException if the member does not respond
 */
    public static Portrait of(Turtle turtle) throws IOException, InterruptedException {
        var portrait = read(turtle);
        for (int i = 0; i < MOST_TRIES && revision(turtle) != portrait.revision; i++) {
            portrait = read(turtle);
        }
        return portrait;
    }

    private static long revision(Turtle turtle) {
        var any = RangeRequest.newBuilder().setKey(ALL).setSerializable(true).build();
        return turtle.kv().range(any).getHeader().getRevision();
    }

    private static Portrait read(Turtle turtle) throws IOException, InterruptedException {
        var keys = new TreeMap<String, Held>();
        var all = RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setSerializable(true);
        var range = turtle.kv().range(all.build());
        range.getKvsList().forEach(pair -> keys.put(pair.getKey().toStringUtf8(), Held.of(pair)));
        addV2(turtle, keys);
        var index = turtle.node().header("/v2/keys/", "X-Etcd-Index").orElse("0");
        return new Portrait(
                turtle.name(),
                range.getHeader().getRevision(),
                Long.parseLong(index),
                keys,
                rest(turtle));
    }

    private static void addV2(Turtle turtle, SortedMap<String, Held> keys)
            throws IOException, InterruptedException {
        var tree = JSON.readTree(turtle.node().answer("/v2/keys/?recursive=true&sorted=true"));
        add(tree.path("node"), keys);
    }

    private static void add(JsonNode node, SortedMap<String, Held> keys) {
        if (node.has("value")) {
            keys.put(node.path("key").asText(), Held.of(node));
        }
        node.path("nodes").forEach(child -> add(child, keys));
    }

    private static SortedMap<String, String> rest(Turtle turtle)
            throws IOException, InterruptedException {
        var rest = new TreeMap<String, String>();
        JSON.readTree(turtle.node().v3("/lease/leases", "{}"))
                .path("leases")
                .forEach(
                        it ->
                                rest.put(
                                        "lease " + Long.toHexString(it.path("ID").asLong()),
                                        "there"));
        var hash = turtle.upkeep().hashKV(HashKVRequest.getDefaultInstance());
        rest.put(
                "checksum of the v3 keys (hashkv)",
                hash.getHash() + ", compacted at " + hash.getCompactRevision());
        rest.put(
                "checksum of everything",
                "" + turtle.upkeep().hash(HashRequest.getDefaultInstance()).getHash());
        return rest;
    }
}
