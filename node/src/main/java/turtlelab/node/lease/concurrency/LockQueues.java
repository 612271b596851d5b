package turtlelab.node.lease.concurrency;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.lease.Lessor;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.Compare;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.RangeOptions;

/**
 * The queues behind locks and elections, following the recipe of etcd's clients. Each contender
 * puts the key {@code name/LEASE} and waits until no key with a lower create revision is left under
 * {@code name/}, watching only its predecessor. A client that dies loses its lease, and with it its
 * key.
 *
 * <p>Blocking methods are meant for virtual threads and end when their {@link LockWaiter} is
 * cancelled.
 */
public final class LockQueues implements AutoCloseable {
    /** The TTL of a lease that is granted implicitly, as in etcd. */
    private static final long OWN_TTL_SECONDS = 60;

    /** Reads at the current revision. */
    private static final long NOW = 0;

    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(OWN_TTL_SECONDS / 3);

    private final Replica replica;
    private final Lessor lessor;
    private final KeyChangeNotifier notifier;

    private final AuthInfo auth;

    private LockQueues(Replica replica, Lessor lessor, KeyChangeNotifier notifier, AuthInfo auth) {
        this.auth = auth;
        this.replica = replica;
        this.lessor = lessor;
        this.notifier = notifier;
    }

    public static LockQueues start(Replica replica, Lessor lessor) {
        return new LockQueues(replica, lessor, KeyChangeNotifier.start(replica), AuthInfo.ANONYMOUS);
    }

    /** A view of the same queues that writes as the given user. */
    public LockQueues as(AuthInfo other) {
        return new LockQueues(replica, lessor, notifier, other);
    }

    /** All keys that a queue may have. */
    public static KeyRange keysOf(Bytes name) {
        return prefixRange(prefix(name));
    }

    /**
     * Joins the end of a queue, or finds the key that the lease already has there.
     *
     * @param lease 0 to grant one, which is kept alive until the key is first
     * @param value of the key; overwrites an existing value
     */
    public EnqueueResult enqueue(Bytes name, long lease, Bytes value) {
        if (lease != 0) {
            return enqueue(name, new LeaseRef(lease, false), value);
        }
        var grant = lessor.grant(0, OWN_TTL_SECONDS, auth).join();
        return grant.outcome() instanceof Outcome.Applied(ApplyResult.Done _, var _, var _)
                ? enqueue(name, new LeaseRef(grant.id(), true), value)
                : new EnqueueResult.Failed(grant.outcome());
    }

    private record LeaseRef(long lease, boolean isOwn) {}

    private EnqueueResult enqueue(Bytes name, LeaseRef ref, Bytes value) {
        var prefix = prefix(name);
        var key = join(prefix, hex(ref.lease));
        var put = new Operation.Put(key, value, ref.lease, false, false, false);
        var get = new Operation.Range(KeyRange.single(key), RangeOptions.ALL);
        var outcome = write(new Operation.Txn(isCreatedAt(key, 0), List.of(put), List.of(get)))
                .join();
        return switch (done(outcome)) {
            case KvResult.TxnDone(var isNew, var results, var revision) -> {
                var existing = isNew ? null : (KvResult.Ranged) results.getFirst();
                var created = existing == null
                        ? revision
                        : existing.keyValues().getFirst().createRevision();
                var lockKey = new LockKey(prefix, key, created, ref.lease, ref.isOwn);
                yield existing == null
                                || existing.keyValues().getFirst().value().equals(value)
                        ? new EnqueueResult.Queued(lockKey, revision)
                        : withValue(new EnqueueResult.Queued(lockKey, revision), value);
            }
            case null, default -> new EnqueueResult.Failed(outcome);
        };
    }

    private EnqueueResult withValue(EnqueueResult.Queued entry, Bytes value) {
        var outcome = set(entry.lockKey(), value).join();
        return done(outcome) instanceof KvResult.TxnDone(var exists, var _, var _) && exists
                ? entry
                : new EnqueueResult.Failed(outcome);
    }

    /** Updates the value of a key. The transaction fails if the key was lost. */
    public CompletableFuture<Outcome> set(LockKey lockKey, Bytes value) {
        var keepsLease = lockKey.lease() == 0;
        var put = new Operation.Put(lockKey.key(), value, lockKey.lease(), false, false, keepsLease);
        return write(new Operation.Txn(isSameKey(lockKey), List.of(put), List.of()));
    }

    /** Deletes a key, unless it was recreated in the meantime. */
    public CompletableFuture<Outcome> leave(LockKey lockKey) {
        var delete = new Operation.Delete(KeyRange.single(lockKey.key()), false);
        var left = write(new Operation.Txn(isSameKey(lockKey), List.of(delete), List.of()));
        return lockKey.ownLease() ? left.thenCompose(_ -> lessor.revoke(lockKey.lease(), auth)) : left;
    }

    /**
     * Waits until a key is first in its queue.
     *
     * @return the revision at which it had no predecessor, which is that of the entry if it never
     *     had one; empty if the key was lost
     */
    public OptionalLong awaitTurn(EnqueueResult.Queued entry, LockWaiter waiter) throws InterruptedException {
        var lockKey = entry.lockKey();
        var lookup = newestBefore(lockKey, entry.revision());
        while (lookup.found().isPresent()) {
            var before = lookup.found().get();
            try (var _ = notifier.subscribe(List.of(before.key(), lockKey.key()), waiter)) {
                while (created(before.key()) == before.createRevision() && exists(lockKey)) {
                    waiter.await(RENEW_INTERVAL);
                    keepAlive(lockKey, waiter);
                }
            }
            if (!exists(lockKey)) {
                return OptionalLong.empty();
            }
            lookup = newestBefore(lockKey, NOW);
        }
        keepAlive(lockKey, waiter);
        return exists(lockKey) ? OptionalLong.of(lookup.revision()) : OptionalLong.empty();
    }

    /** The current head of a queue. */
    public Lookup first(Bytes name) {
        var options = new RangeOptions(
                NOW, 1, RangeOptions.SortOrder.ASCENDING, RangeOptions.SortTarget.CREATE, false, false, 0, 0, 0, 0);
        return lookup(new Operation.Range(keysOf(name), options));
    }

    /** The key found in a queue, and the revision of the read. */
    public record Lookup(Optional<KeyValue> found, long revision) {}

    /** Calls a listener now and whenever the head of a queue may have changed, until cancelled. */
    public void observe(Bytes name, Listener listener, LockWaiter waiter) throws InterruptedException {
        try (var _ = notifier.subscribe(List.of(prefix(name)), waiter)) {
            while (true) {
                listener.checkHead();
                waiter.await(RENEW_INTERVAL);
            }
        }
    }

    /** A listener for changes of a queue. */
    public interface Listener {
        void checkHead() throws InterruptedException;
    }

    @Override
    public void close() {
        notifier.close();
    }

    private void keepAlive(LockKey lockKey, LockWaiter waiter) throws InterruptedException {
        if (lockKey.ownLease()) {
            waiter.await(lessor.keepAlive(lockKey.lease()));
        }
    }

    private boolean exists(LockKey lockKey) {
        return created(lockKey.key()) == lockKey.createRevision();
    }

    /** 0 when there is no such key. */
    private long created(Bytes key) {
        return lookup(new Operation.Range(KeyRange.single(key), keysOnly(NOW, 0, 0)))
                .found()
                .map(KeyValue::createRevision)
                .orElse(0L);
    }

    /** The predecessor at a revision, or at the current one if that has been compacted. */
    private Lookup newestBefore(LockKey lockKey, long revision) {
        var options = keysOnly(revision, lockKey.createRevision() - 1, -1);
        var range = new Operation.Range(prefixRange(lockKey.prefix()), options);
        if (revision == NOW) {
            return lookup(range);
        }
        return replica.state().kv().range(range)
                        instanceof KvResponse.Success(KvResult.Ranged(var found, var _, var _, var _))
                ? new Lookup(found.stream().findFirst(), revision)
                : newestBefore(lockKey, NOW);
    }

    private static RangeOptions keysOnly(long revision, long createdAtMost, int direction) {
        return new RangeOptions(
                revision,
                1,
                direction < 0 ? RangeOptions.SortOrder.DESCENDING : RangeOptions.SortOrder.NONE,
                RangeOptions.SortTarget.CREATE,
                true,
                false,
                0,
                0,
                0,
                createdAtMost);
    }

    private Lookup lookup(Operation.Range range) {
        return replica.state().kv().range(range)
                        instanceof KvResponse.Success(KvResult.Ranged(var found, var _, var _, var revision))
                ? new Lookup(found.stream().findFirst(), revision)
                : new Lookup(Optional.empty(), replica.state().kv().revision());
    }

    private CompletableFuture<Outcome> write(Operation operation) {
        return replica.execute(Command.sentBy(auth, new Command.Write(operation)));
    }

    private static @Nullable KvResult done(Outcome outcome) {
        return outcome instanceof Outcome.Applied(ApplyResult.Kv(var result, var _), var _, var _) ? result : null;
    }

    private static List<Compare> isSameKey(LockKey lockKey) {
        return isCreatedAt(lockKey.key(), lockKey.createRevision());
    }

    private static List<Compare> isCreatedAt(Bytes key, long revision) {
        var operand = new Compare.Operand.CreateRevision(revision);
        return List.of(new Compare(KeyRange.single(key), Compare.Relation.EQUAL, operand));
    }

    private static Bytes prefix(Bytes name) {
        return join(name, "/");
    }

    /** The range of all keys with a prefix: '0' follows '/' in byte order. */
    private static KeyRange prefixRange(Bytes prefix) {
        var end = prefix.toByteArray();
        end[end.length - 1]++;
        return new KeyRange(prefix, Bytes.wrap(end));
    }

    /** Formats a number in signed hex, as Go does. */
    private static String hex(long lease) {
        return lease < 0 ? "-" + Long.toHexString(-lease) : Long.toHexString(lease);
    }

    private static Bytes join(Bytes start, String end) {
        var tail = end.getBytes(StandardCharsets.UTF_8);
        var joined = new byte[start.length() + tail.length];
        System.arraycopy(start.raw(), 0, joined, 0, start.length());
        System.arraycopy(tail, 0, joined, start.length(), tail.length);
        return Bytes.wrap(joined);
    }
}
