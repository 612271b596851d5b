package turtlelab.common.client;

import static turtlelab.common.client.GatewayJson.encode;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The keys and leases of a {@link GatewayCluster}. */
public record RemoteKeySpace(GatewayCluster cluster) {

    private static final int CREATE_ATTEMPTS = 3;
    private static final int PAGE_KEYS = 100;

    /**
     * A key with its value.
     *
     * @param base64Value keeps bytes that are not text
     * @param created its create revision
     * @param modified its mod revision
     * @param version the number of its puts since it was created
     * @param lease 0 for none
     */
    public record Item(String key, String base64Value, long created, long modified, long version, long lease) {

        public String value() {
            return GatewayJson.decode(base64Value);
        }

        static Item of(JsonNode json) {
            return new Item(
                    GatewayJson.decode(json.path("key").asText()),
                    json.path("value").asText(),
                    json.path("create_revision").asLong(),
                    json.path("mod_revision").asLong(),
                    json.path("version").asLong(),
                    json.path("lease").asLong());
        }
    }

    /**
     * The result of a read.
     *
     * @param revision the store's
     */
    public record Items(List<Item> all, long count, long revision) {

        public Optional<Item> first() {
            return all.stream().findFirst();
        }
    }

    public Items read(RangeQuery query) throws IOException, GatewayException {
        var response = cluster.call("/v3/kv/range", query.json());
        return new Items(
                response.path("kvs").valueStream().map(Item::of).toList(),
                response.path("count").asLong(),
                revision(response));
    }

    /**
     * Passes on the keys that a member had at a revision, ascending, for as long as the receiver returns true. It reads
     * them in pages, and needs no quorum.
     *
     * @return whether the receiver got all keys
     */
    public boolean scan(long revision, Predicate<Item> receiver) throws IOException, GatewayException {
        var request = new HashMap<String, Object>(RangeQuery.ofPrefix("")
                .at(revision)
                .withLimit(PAGE_KEYS)
                .serializable()
                .json());
        while (true) {
            var response = cluster.call("/v3/kv/range", request);
            var page = response.path("kvs");
            if (!page.valueStream().map(Item::of).allMatch(receiver)) {
                return false;
            }
            if (page.isEmpty() || !response.path("more").asBoolean()) {
                return true;
            }
            var last = Base64.getDecoder()
                    .decode(page.path(page.size() - 1).path("key").asText());
            request.put("key", Base64.getEncoder().encodeToString(Arrays.copyOf(last, last.length + 1)));
        }
    }

    /** All keys with this prefix, ascending; linearizable. */
    public List<Item> under(String prefix) throws IOException, GatewayException {
        return read(RangeQuery.ofPrefix(prefix)).all();
    }

    /** One key; linearizable. */
    public Optional<Item> get(String key) throws IOException, GatewayException {
        return read(RangeQuery.of(key)).first();
    }

    /** Writes a key under a lease, 0 for none, and returns the revision. */
    public long put(String key, String value, long lease) throws IOException, GatewayException {
        return revision(cluster.write("/v3/kv/put", RemoteTxn.putJson(key, encode(value), lease)));
    }

    /** Writes back what was read, and returns the revision. */
    public long put(Item item) throws IOException, GatewayException {
        return revision(cluster.write("/v3/kv/put", RemoteTxn.putJson(item.key(), item.base64Value(), item.lease())));
    }

    /** Gives a key a new revision with the value and lease that it has at that moment; false if it does not exist. */
    public boolean rewrite(String key) throws IOException, GatewayException {
        var exists = Map.of("key", encode(key), "target", "VERSION", "result", "GREATER", "version", "0");
        var put = Map.of("key", encode(key), "ignore_value", true, "ignore_lease", true);
        var txn = Map.of("compare", List.of(exists), "success", List.of(Map.of("request_put", put)));
        return cluster.write("/v3/kv/txn", txn).path("succeeded").asBoolean();
    }

    public void delete(String key) throws IOException, GatewayException {
        cluster.write("/v3/kv/deleterange", Map.of("key", encode(key)));
    }

    /** Deletes all keys with this prefix, which may be empty. */
    public void deleteUnder(String prefix) throws IOException, GatewayException {
        cluster.write("/v3/kv/deleterange", GatewayJson.prefixRange(prefix));
    }

    public RemoteTxn.Result commit(RemoteTxn txn) throws IOException, GatewayException {
        var response = cluster.write("/v3/kv/txn", txn.json());
        return new RemoteTxn.Result(
                response.path("succeeded").asBoolean(),
                revision(response),
                response.findValues("kvs").size());
    }

    /** Throws unless the user may run these operations, none of which is executed. */
    public void checkPermissions(RemoteTxn txn) throws IOException, GatewayException {
        cluster.call("/v3/kv/txn", txn.unreachedJson());
    }

    /** Creates a key if it is absent; true if this call or an earlier identical one created it. */
    public boolean create(String key, String value, long lease) throws IOException, GatewayException {
        for (int attempt = 0; attempt < CREATE_ATTEMPTS; attempt++) {
            if (commit(new RemoteTxn().ifAbsent(key).put(key, value, lease)).succeeded()) {
                return true;
            }
            var existing = get(key); // It is empty if the key was deleted meanwhile, as by the expiry of its lease.
            if (existing.isPresent()) {
                return existing.get().value().equals(value);
            }
        }
        throw new IOException("another client keeps creating and deleting the key " + key);
    }

    /**
     * Writes a key if it is unchanged.
     *
     * @param modified the expected mod revision; 0 for an absent key
     * @return the revision of the write; empty if the key has changed
     */
    public Optional<Long> putIfAt(String key, long modified, String value) throws IOException, GatewayException {
        var result = commit(new RemoteTxn().ifModifiedAt(key, modified).put(key, value, 0));
        return result.succeeded() ? Optional.of(result.revision()) : Optional.empty();
    }

    /** Deletes a key, unless it has changed. */
    public void deleteIfAt(String key, long modified) throws IOException, GatewayException {
        commit(new RemoteTxn().ifModifiedAt(key, modified).delete(key));
    }

    /** Drops the history before this revision. */
    public void compact(long revision) throws IOException, GatewayException {
        cluster.send("/v3/kv/compaction", Map.of("revision", revision), false);
    }

    /** Grants a lease and returns its ID. */
    public long grant(long seconds) throws IOException, GatewayException {
        return cluster.write("/v3/lease/grant", Map.of("TTL", "" + seconds))
                .path("ID")
                .asLong();
    }

    /** Renews a lease; false if it has expired. */
    public boolean keepAlive(long lease) throws IOException, GatewayException {
        var response = cluster.call("/v3/lease/keepalive", Map.of("ID", "" + lease));
        return response.path("result").path("TTL").asLong() > 0;
    }

    /** Revokes a lease, which deletes its keys. */
    public void revoke(long lease) throws IOException, GatewayException {
        cluster.write("/v3/lease/revoke", Map.of("ID", "" + lease));
    }

    /** A lease's remaining seconds; negative if it has expired. */
    public long timeToLive(long lease) throws IOException, GatewayException {
        return cluster.call("/v3/lease/timetolive", Map.of("ID", "" + lease))
                .path("TTL")
                .asLong();
    }

    /** The IDs of all leases. */
    public List<Long> leases() throws IOException, GatewayException {
        var leases = cluster.call("/v3/lease/leases", Map.of()).path("leases");
        return leases.valueStream().map(it -> it.path("ID").asLong()).toList();
    }

    private static long revision(JsonNode response) {
        return response.path("header").path("revision").asLong();
    }

    /** A lease with its remaining and its granted seconds. */
    public record LeaseState(long id, long left, long granted, List<String> keys) {}

    /** At most this many leases that have not expired, in the order of their IDs. */
    public List<LeaseState> listLeases(int limit) throws IOException, GatewayException {
        var ids = leases().stream().sorted().limit(limit).toList();
        var leases = new ArrayList<LeaseState>();
        for (long id : ids) {
            var lease = cluster.call("/v3/lease/timetolive", Map.of("ID", "" + id, "keys", true));
            var keys = lease.path("keys")
                    .valueStream()
                    .map(it -> GatewayJson.decode(it.asText()))
                    .sorted()
                    .toList();
            if (lease.path("TTL").asLong() >= 0) {
                leases.add(new LeaseState(
                        id, lease.path("TTL").asLong(), lease.path("grantedTTL").asLong(), keys));
            }
        }
        return leases;
    }

    /** The leases of a lock's holder and then of its first waiters, by a serializable read. */
    public List<Long> readLockQueue(String name, int limit) throws IOException, GatewayException {
        var request = new HashMap<String, Object>(GatewayJson.prefixRange(name + "/"));
        request.putAll(Map.of("serializable", true, "sort_target", "CREATE", "sort_order", "ASCEND", "limit", limit));
        return cluster.call("/v3/kv/range", request)
                .path("kvs")
                .valueStream()
                .map(it -> Item.of(it).lease())
                .toList();
    }
}
