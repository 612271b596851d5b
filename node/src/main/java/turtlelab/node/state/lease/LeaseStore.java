package turtlelab.node.state.lease;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.DurationHistogram;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.storage.StorageTable;

/**
 * A store of leases and their attached keys. Only id and TTL are on disk. A key is attached to the
 * lease of its newest version, so attachments are rebuilt by the scan that opens the {@link
 * KvStore}.
 *
 * <p>Only the apply thread changes it. A put without a lease costs one map lookup, and only while
 * some key has a lease.
 */
public final class LeaseStore implements KvStore.LeaseTracker, LeaseView {
    /** Maps each id to its TTL in seconds, both as eight bytes. */
    public static final String TABLE = "leases";

    /** The longest TTL, as in etcd: about 285 years. */
    public static final long MAX_TTL_SECONDS = 9_000_000_000L;

    /** The heap that a lease takes, with its deadline at the leader. */
    public static final int LEASE_BYTES = 448;

    /** The heap that attaching a key takes, besides a copy of its name. */
    public static final int ATTACHMENT_BYTES = 128;

    /** Histogram buckets from one to eight million seconds, as in etcd. */
    private static final int TTL_BOUNDS = 24;

    private final StorageTable table;
    private final Map<Long, Lease> byId = new ConcurrentHashMap<>();
    private final ConcurrentSkipListMap<Long, Lease> inOrder = new ConcurrentSkipListMap<>();
    private final Map<Bytes, Lease> byKey = new HashMap<>();
    private long nextNumber;
    private long checksum;
    private long attachmentBytes;
    private final DurationHistogram ttls = DurationHistogram.from(1, TTL_BOUNDS);
    private volatile Counts counts = new Counts(0, 0, ttls);

    /**
     * Reads what was granted; attachments follow by {@link #written} and {@link #deleted}.
     *
     * @param progress receives the heap use after each lease
     */
    public LeaseStore(StorageTable table, LongConsumer progress) {
        this.table = table;
        for (var entries = table.from(Bytes.EMPTY); entries.next(); ) {
            add(number(entries.key()), number(entries.value()));
            progress.accept(heapBytes());
        }
    }

    /** Adds a lease. Returns the rejection, or empty on success. */
    public Optional<Rejection> grant(long id, long ttlSeconds) {
        if (id == 0) {
            return Optional.of(Rejection.LEASE_NOT_FOUND);
        }
        if (ttlSeconds > MAX_TTL_SECONDS) {
            return Optional.of(Rejection.LEASE_TTL_TOO_LARGE);
        }
        if (byId.containsKey(id)) {
            return Optional.of(Rejection.LEASE_EXISTS);
        }
        table.put(bytes(id), bytes(ttlSeconds));
        add(id, ttlSeconds);
        ttls.addSeconds(ttlSeconds);
        counts = new Counts(counts.granted() + 1, counts.revoked(), ttls);
        return Optional.empty();
    }

    /**
     * Revokes a lease. Returns the rejection, or empty on success.
     *
     * @param deletion deletes its keys, given in ascending order, in one revision
     */
    public Optional<Rejection> revoke(long id, Consumer<List<Bytes>> deletion) {
        var lease = byId.get(id);
        if (lease == null) {
            return Optional.of(Rejection.LEASE_NOT_FOUND);
        }
        deletion.accept(lease.keys());
        byId.remove(id);
        inOrder.remove(lease.number());
        table.remove(bytes(id));
        checksum -= mixed(lease);
        counts = new Counts(counts.granted(), counts.revoked() + 1, ttls);
        return Optional.empty();
    }

    @Override
    public boolean exists(long lease) {
        return byId.containsKey(lease);
    }

    /** Attaches a key to the lease it was written with, and to no other; 0 is none. */
    @Override
    public void written(Bytes key, long lease) {
        if (lease == 0 && byKey.isEmpty()) {
            return;
        }
        var next = lease == 0 ? null : byId.get(lease);
        var last = next == null ? byKey.remove(key) : byKey.put(key, next);
        if (last != next) {
            if (last != null) {
                last.detach(key);
                attachmentBytes -= ATTACHMENT_BYTES + key.length();
            }
            if (next != null) {
                next.attach(key);
                attachmentBytes += ATTACHMENT_BYTES + key.length();
            }
        }
    }

    @Override
    public void deleted(Bytes key) {
        written(key, 0);
    }

    @Override
    public @Nullable Lease find(long id) {
        return byId.get(id);
    }

    @Override
    public Collection<Lease> grantedFrom(long number) {
        return Collections.unmodifiableCollection(inOrder.tailMap(number, true).values());
    }

    @Override
    public int count() {
        return byId.size();
    }

    @Override
    public Counts counts() {
        return counts;
    }

    private void add(long id, long ttlSeconds) {
        var lease = new Lease(nextNumber++, id, ttlSeconds);
        byId.put(id, lease);
        inOrder.put(lease.number(), lease);
        checksum += mixed(lease);
    }

    /** The estimated heap use. Apply thread. */
    public long heapBytes() {
        return (long) LEASE_BYTES * byId.size() + attachmentBytes;
    }

    /** An order-independent checksum of the granted ids and TTLs. Apply thread. */
    public long checksum() {
        return checksum;
    }

    /** MurmurHash3's finalizer, since sums of similar numbers would collide too easily. */
    private static long mixed(Lease lease) {
        long mixed = lease.id() * 0x9e3779b97f4a7c15L + lease.ttlSeconds();
        mixed = (mixed ^ (mixed >>> 33)) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ (mixed >>> 33);
    }

    private static Bytes bytes(long number) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static long number(Bytes bytes) {
        return bytes.asByteBuffer().getLong();
    }
}
