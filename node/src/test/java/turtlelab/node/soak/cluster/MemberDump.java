package turtlelab.node.soak.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import turtlelab.api.HashKVRequest;
import turtlelab.api.HashRequest;
import turtlelab.api.RangeRequest;

/**
 * A dump of one member's local data.
 *
 * @param revision of the v3 keys
 * @param index of the v2 keys
 * @param keys of both APIs; v2 keys begin with a slash
 * @param rest leases and checksums, by label
 */
public record MemberDump(
        String member,
        long revision,
        long index,
        SortedMap<String, SoakKeyState> keys,
        SortedMap<String, String> rest) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_TRIES = 20;
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    /**
     * Reads a dump, retrying if expiring leases changed the data meanwhile.
     *
     * @throws io.grpc.StatusRuntimeException if the member does not respond
     */
    public static MemberDump of(SoakMember soakMember) throws IOException, InterruptedException {
        var memberDump = read(soakMember);
        for (int i = 0; i < MAX_TRIES && revision(soakMember) != memberDump.revision; i++) {
            memberDump = read(soakMember);
        }
        return memberDump;
    }

    private static long revision(SoakMember soakMember) {
        var any = RangeRequest.newBuilder().setKey(ALL).setSerializable(true).build();
        return soakMember.kv().range(any).getHeader().getRevision();
    }

    private static MemberDump read(SoakMember soakMember) throws IOException, InterruptedException {
        var keys = new TreeMap<String, SoakKeyState>();
        var all = RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setSerializable(true);
        var range = soakMember.kv().range(all.build());
        range.getKvsList().forEach(pair -> keys.put(pair.getKey().toStringUtf8(), SoakKeyState.of(pair)));
        addV2(soakMember, keys);
        return new MemberDump(
                soakMember.name(), range.getHeader().getRevision(), soakMember.v2Index(), keys, rest(soakMember));
    }

    private static void addV2(SoakMember soakMember, SortedMap<String, SoakKeyState> keys)
            throws IOException, InterruptedException {
        var tree = JSON.readTree(soakMember.node().fetch("/v2/keys/?recursive=true&sorted=true"));
        add(tree.path("node"), keys);
    }

    private static void add(JsonNode node, SortedMap<String, SoakKeyState> keys) {
        if (node.has("value")) {
            keys.put(node.path("key").asText(), SoakKeyState.of(node));
        }
        node.path("nodes").forEach(child -> add(child, keys));
    }

    private static SortedMap<String, String> rest(SoakMember soakMember) throws IOException, InterruptedException {
        var rest = new TreeMap<String, String>();
        JSON.readTree(soakMember.node().v3("/lease/leases", "{}"))
                .path("leases")
                .forEach(
                        it -> rest.put("lease " + Long.toHexString(it.path("ID").asLong()), "there"));
        var hash = soakMember.maintenance().hashKV(HashKVRequest.getDefaultInstance());
        rest.put("checksum of the v3 keys (hashkv)", hash.getHash() + ", compacted at " + hash.getCompactRevision());
        rest.put(
                "checksum of everything",
                ""
                        + soakMember
                                .maintenance()
                                .hash(HashRequest.getDefaultInstance())
                                .getHash());
        return rest;
    }
}
