package turtlelab.checker.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A request of a workload client. All key operations have one form: read, then write if the guards
 * hold.
 *
 * @param reads keys; one that ends in a slash is a prefix
 * @param lease the lease to act on, or to attach the keys to; 0 for none
 * @param ttl the TTL of a new lease, in seconds
 */
public record OpRequest(
        Type verb,
        List<Guard> guards,
        List<String> reads,
        List<Write> writes,
        long lease,
        long ttl) {

    /** The prefix under which the cluster creates one key per lock request. */
    public static final String LOCK = "lock/";

    /** The RPC to call. */
    public enum Type {
        GET,
        SERIALIZABLE,
        PUT,
        DELETE,
        TXN,
        GRANT,
        KEEPALIVE,
        REVOKE,
        LOCK
    }

    /** A comparison of a key's mod revision; 0 means that the key does not exist. */
    public record Guard(String key, long revision) {}

    /** A write of a unique value; the empty value is a delete. */
    public record Write(String key, String value) {
        public boolean deletes() {
            return value.isEmpty();
        }

        @Override
        public String toString() {
            return deletes() ? "delete " + key : "put " + key + "=" + value;
        }
    }

    public static OpRequest get(String key) {
        return new OpRequest(Type.GET, List.of(), List.of(key), List.of(), 0, 0);
    }

    /** A read that may return stale data. */
    public static OpRequest serializable(String key) {
        return new OpRequest(Type.SERIALIZABLE, List.of(), List.of(key), List.of(), 0, 0);
    }

    public static OpRequest put(String key, String value, long lease) {
        return new OpRequest(
                Type.PUT, List.of(), List.of(), List.of(new Write(key, value)), lease, 0);
    }

    public static OpRequest delete(String key) {
        return new OpRequest(Type.DELETE, List.of(), List.of(), List.of(new Write(key, "")), 0, 0);
    }

    /** A transaction whose writes are puts. */
    public static OpRequest txn(Guard guard, List<String> reads, Write... writes) {
        return new OpRequest(Type.TXN, List.of(guard), reads, List.of(writes), 0, 0);
    }

    public static OpRequest grant(long lease, long ttl) {
        return new OpRequest(Type.GRANT, List.of(), List.of(), List.of(), lease, ttl);
    }

    /** A keepalive, revoke or lock request. */
    public static OpRequest withLease(Type type, long lease) {
        return new OpRequest(type, List.of(), List.of(), List.of(), lease, 0);
    }

    /** The key of a lock request with this lease. */
    public static String lockKey(long lease) {
        return LOCK + Long.toHexString(lease);
    }

    @Override
    public String toString() {
        var parts = new ArrayList<String>();
        reads.forEach(
                key -> parts.add((verb == Type.SERIALIZABLE ? "serializable get " : "get ") + key));
        guards.forEach(
                it -> parts.add("if %s has mod revision %d".formatted(it.key(), it.revision())));
        writes.forEach(it -> parts.add(it.toString()));
        return parts.isEmpty()
                ? "%s (lease %x)".formatted(verb.name().toLowerCase(Locale.ROOT), lease)
                : String.join(", ", parts);
    }
}
