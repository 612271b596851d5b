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
 * @param ttl in seconds, the TTL of a new lease, or the extra time that a lock request may wait
 * @param revision the revision to read or compact; 0 reads the current one
 * @param lock the name of a lock; empty for the default one
 */
public record OpRequest(
        Type verb,
        List<Guard> guards,
        List<String> reads,
        List<Write> writes,
        long lease,
        long ttl,
        long revision,
        String lock) {

    private static final String LOCK = "lock";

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
        LOCK,
        COMPACT,
        DEFRAGMENT,
        /** Deletes all keys from the last one on, and puts that again, in one transaction. */
        REWRITE,
        /** Reads that key. */
        READ_REWRITTEN,
        /** Deletes it after the recording. */
        DELETE_REWRITTEN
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

    private static OpRequest of(Type verb, List<String> reads, List<Write> writes, long lease) {
        return new OpRequest(verb, List.of(), reads, writes, lease, 0, 0, "");
    }

    public static OpRequest get(String key) {
        return of(Type.GET, List.of(key), List.of(), 0);
    }

    /** A read that may return stale data. */
    public static OpRequest serializable(String key) {
        return of(Type.SERIALIZABLE, List.of(key), List.of(), 0);
    }

    public static OpRequest put(String key, String value, long lease) {
        return of(Type.PUT, List.of(), List.of(new Write(key, value)), lease);
    }

    public static OpRequest delete(String key) {
        return of(Type.DELETE, List.of(), List.of(new Write(key, "")), 0);
    }

    /** A transaction whose writes are puts. */
    public static OpRequest txn(Guard guard, List<String> reads, Write... writes) {
        return new OpRequest(Type.TXN, List.of(guard), reads, List.of(writes), 0, 0, 0, "");
    }

    /** A transaction without a guard. */
    public static OpRequest txn(String read, Write... writes) {
        return of(Type.TXN, List.of(read), List.of(writes), 0);
    }

    public static OpRequest grant(long lease, long ttl) {
        return new OpRequest(Type.GRANT, List.of(), List.of(), List.of(), lease, ttl, 0, "");
    }

    /** A keepalive, revoke or lock request. */
    public static OpRequest withLease(Type type, long lease) {
        return of(type, List.of(), List.of(), lease);
    }

    public static OpRequest lock(String name, long lease, long waitSeconds) {
        return new OpRequest(Type.LOCK, List.of(), List.of(), List.of(), lease, waitSeconds, 0, name);
    }

    public static OpRequest compact(long revision) {
        return of(Type.COMPACT, List.of(), List.of(), 0).atRevision(revision);
    }

    public static OpRequest defragment() {
        return of(Type.DEFRAGMENT, List.of(), List.of(), 0);
    }

    /** A request about the last key. */
    public static OpRequest ofLastKey(Type type) {
        return of(type, List.of(), List.of(), 0);
    }

    public OpRequest atRevision(long other) {
        return new OpRequest(verb, guards, reads, writes, lease, ttl, other, lock);
    }

    public boolean accessesKeys() {
        return !reads.isEmpty() || !writes.isEmpty();
    }

    /** The name of the lock in the cluster, which creates one key below it per request. */
    public String lockName() {
        return lock.isEmpty() ? LOCK : LOCK + "-" + lock;
    }

    /** The key of this lock request. */
    public String lockKey() {
        return lockName() + "/" + Long.toHexString(lease);
    }

    public static boolean isLockKey(String key) {
        return key.startsWith(LOCK) && key.indexOf('/') > 0;
    }

    @Override
    public String toString() {
        var parts = new ArrayList<String>();
        var get = verb == Type.SERIALIZABLE ? "serializable get " : "get ";
        reads.forEach(key -> parts.add(get + key + (revision == 0 ? "" : " at revision " + revision)));
        guards.forEach(it -> parts.add("if %s has mod revision %d".formatted(it.key(), it.revision())));
        writes.forEach(it -> parts.add(it.toString()));
        var text = switch (verb) {
            case GET, SERIALIZABLE, PUT, DELETE -> String.join(", ", parts);
            case TXN -> "txn " + String.join(", ", parts);
            case COMPACT -> "compact at revision " + revision;
            case REWRITE -> "txn delete from the last key on, put the last key";
            case READ_REWRITTEN -> "get the last key";
            case DELETE_REWRITTEN -> "delete the last key";
            case LOCK -> "acquire " + lockName();
            case GRANT, KEEPALIVE, REVOKE, DEFRAGMENT -> verb.name().toLowerCase(Locale.ROOT);
        };
        return lease == 0 ? text : "%s (lease %x)".formatted(text, lease);
    }
}
