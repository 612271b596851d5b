package turtlelab.node.state.lease;

import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import turtlelab.node.base.Bytes;

/**
 * A granted lease. Only the leader tracks its remaining time, since the replicated state has no
 * clock.
 */
public final class Lease {
    private final long number;
    private final long id;
    private final long ttlSeconds;
    private final ConcurrentSkipListSet<Bytes> keys = new ConcurrentSkipListSet<>();
    private volatile long keyBytes;

    Lease(long number, long id, long ttlSeconds) {
        this.number = number;
        this.id = id;
        this.ttlSeconds = ttlSeconds;
    }

    /** Its sequence number on this member; meaningless on others. */
    public long number() {
        return number;
    }

    public long id() {
        return id;
    }

    /** The time to live after a grant or keepalive. */
    public long ttlSeconds() {
        return ttlSeconds;
    }

    /** The attached keys, ascending; any thread. */
    public List<Bytes> keys() {
        return List.copyOf(keys);
    }

    /** The total length of the attached keys; any thread. */
    public long keyBytes() {
        return keyBytes;
    }

    void attach(Bytes key) {
        keys.add(key);
        count(key.length());
    }

    void detach(Bytes key) {
        keys.remove(key);
        count(-key.length());
    }

    /** Written by the apply thread alone. */
    private void count(int more) {
        var before = keyBytes;
        keyBytes = before + more;
    }
}
