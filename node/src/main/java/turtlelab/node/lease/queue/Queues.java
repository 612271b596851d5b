package turtlelab.node.lease.queue;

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
import turtlelab.node.state.Command;
import turtlelab.node.state.Result;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.kv.Compare;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.KeyValue;
import turtlelab.node.state.kv.KvAnswer;
import turtlelab.node.state.kv.KvResult;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.kv.RangeOptions;

/**
 * The queues behind locks and elections, following the recipe of etcd's clients. Each contender puts the key {@code name/LEASE} and waits until no key with a lower create revision is left under {@code name/}, watching only its predecessor. A client that dies loses its lease, and with it its key. <p>Blocking methods are meant for virtual threads and end when their {@link Waiter} is cancelled.
 */
public final class Queues implements AutoCloseable {
    /**
 * The TTL of a lease that is granted implicitly, as in etcd.
 */
    private static final long OWN_TTL_SECONDS = 60;

    /**
 * Reads at the current revision.
 */
    private static final long NOW = 0;

    private static final Duration RENEWAL = Duration.ofSeconds(OWN_TTL_SECONDS / 3);

    private final Replica replica;
    private final Lessor lessor;
    private final Herald herald;

    private final Asker asker;

    private Queues(Replica replica, Lessor lessor, Herald herald, Asker asker) {
        this.asker = asker;
        this.replica = replica;
        this.lessor = lessor;
        this.herald = herald;
    }

    public static Queues start(Replica replica, Lessor lessor) {
        return new Queues(replica, lessor, Herald.start(replica), Asker.NOBODY);
    }

    /**
 * A view of the same queues that writes as the given user.
 */
    public Queues as(Asker other) {
        return new Queues(replica, lessor, herald, other);
    }

    /** All keys that a queue may have. */
    public static KeyRange keysOf(Bytes name) {
        return below(folder(name));
    }

    /**
 * Joins the end of a queue, or finds the key that the lease already has there.
 * @param lease 0 to grant one, which is kept alive until the key is first
 * @param value of the key; overwrites an existing value
 */
    public Entry enter(Bytes name, long lease, Bytes value) {
        if (lease != 0) {
            return enter(name, new Ticket(lease, false), value);
        }
        var grant = lessor.grant(0, OWN_TTL_SECONDS, asker).join();
        return grant.outcome() instanceof Outcome.Applied(Result.Done _, _, _)
                ? enter(name, new Ticket(grant.id(), true), value)
                : new Entry.Failed(grant.outcome());
    }

    private record Ticket(long lease, boolean isOwn) {}

    private Entry enter(Bytes name, Ticket ticket, Bytes value) {
        var folder = folder(name);
        var key = join(folder, hex(ticket.lease));
        var put = new Operation.Put(key, value, ticket.lease, false, false, false);
        var get = new Operation.Range(KeyRange.single(key), RangeOptions.ALL);
        var outcome =
                write(new Operation.Txn(isCreatedAt(key, 0), List.of(put), List.of(get))).join();
        return switch (done(outcome)) {
            case KvResult.TxnDone(var isNew, var answers, var revision) -> {
                var there = isNew ? null : (KvResult.Ranged) answers.getFirst();
                var created =
                        there == null ? revision : there.keyValues().getFirst().createRevision();
                var place = new Place(folder, key, created, ticket.lease, ticket.isOwn);
                yield there == null || there.keyValues().getFirst().value().equals(value)
                        ? new Entry.Taken(place, revision)
                        : renamed(new Entry.Taken(place, revision), value);
            }
            case null, default -> new Entry.Failed(outcome);
        };
    }

    private Entry renamed(Entry.Taken entry, Bytes value) {
        var outcome = set(entry.place(), value).join();
        return done(outcome) instanceof KvResult.TxnDone(var isThere, _, _) && isThere
                ? entry
                : new Entry.Failed(outcome);
    }

    /**
 * Updates the value of a key. The transaction fails if the key was lost.
 */
    public CompletableFuture<Outcome> set(Place place, Bytes value) {
        var keepsLease = place.lease() == 0;
        var put = new Operation.Put(place.key(), value, place.lease(), false, false, keepsLease);
        return write(new Operation.Txn(isAt(place), List.of(put), List.of()));
    }

    /**
 * Deletes a key, unless it was recreated in the meantime.
 */
    public CompletableFuture<Outcome> leave(Place place) {
        var delete = new Operation.Delete(KeyRange.single(place.key()), false);
        var left = write(new Operation.Txn(isAt(place), List.of(delete), List.of()));
        return place.ownLease() ? left.thenCompose(_ -> lessor.revoke(place.lease(), asker)) : left;
    }

    /**
 * Waits until a key is first in its queue.
 * @return the revision at which it had no predecessor, which is that of the entry if it never had one; empty if the key was lost
 */
    public OptionalLong awaitTurn(Entry.Taken entry, Waiter waiter) throws InterruptedException {
        var place = entry.place();
        var look = newestBefore(place, entry.revision());
        while (look.found().isPresent()) {
            var before = look.found().get();
            try (var _ = herald.listen(List.of(before.key(), place.key()), waiter)) {
                while (created(before.key()) == before.createRevision() && isThere(place)) {
                    waiter.await(RENEWAL);
                    keepAlive(place, waiter);
                }
            }
            if (!isThere(place)) {
                return OptionalLong.empty();
            }
            look = newestBefore(place, NOW);
        }
        keepAlive(place, waiter);
        return isThere(place) ? OptionalLong.of(look.revision()) : OptionalLong.empty();
    }

    /**
 * The current head of a queue.
 */
    public Look first(Bytes name) {
        return oldest(folder(name));
    }

    /**
 * The key found in a queue, and the revision of the read.
 */
    public record Look(Optional<KeyValue> found, long revision) {}

    /**
 * Reports the head of a queue, now and whenever it or its value changes, until cancelled.
 */
    public void observe(Bytes name, Listener listener, Waiter waiter) throws InterruptedException {
        var folder = folder(name);
        @Nullable KeyValue told = null;
        try (var _ = herald.listen(List.of(folder), waiter)) {
            while (true) {
                var look = oldest(folder);
                var now = look.found().orElse(null);
                if (now != null && !now.equals(told)) {
                    listener.leads(now, look.revision());
                    told = now;
                }
                waiter.await(RENEWAL);
            }
        }
    }

    /**
 * A listener for changes of a queue's head.
 */
    public interface Listener {
        void leads(KeyValue first, long revision) throws InterruptedException;
    }

    @Override
    public void close() {
        herald.close();
    }

    private void keepAlive(Place place, Waiter waiter) throws InterruptedException {
        if (place.ownLease()) {
            waiter.await(lessor.keepAlive(place.lease()));
        }
    }

    private boolean isThere(Place place) {
        return created(place.key()) == place.createRevision();
    }

    /** 0 when there is no such key. */
    private long created(Bytes key) {
        return look(new Operation.Range(KeyRange.single(key), keysOnly(NOW, 0, 0)))
                .found()
                .map(KeyValue::createRevision)
                .orElse(0L);
    }

    /**
 * The predecessor at a revision, or at the current one if that has been compacted.
 */
    private Look newestBefore(Place place, long revision) {
        var options = keysOnly(revision, place.createRevision() - 1, -1);
        var range = new Operation.Range(below(place.folder()), options);
        if (revision == NOW) {
            return look(range);
        }
        return replica.state().kv().range(range)
                        instanceof KvAnswer.Answered(KvResult.Ranged(var found, _, _, _))
                ? new Look(found.stream().findFirst(), revision)
                : newestBefore(place, NOW);
    }

    private Look oldest(Bytes folder) {
        var options =
                new RangeOptions(
                        0,
                        1,
                        RangeOptions.SortOrder.ASCENDING,
                        RangeOptions.SortTarget.CREATE,
                        false,
                        false,
                        0,
                        0,
                        0,
                        0);
        return look(new Operation.Range(below(folder), options));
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

    private Look look(Operation.Range range) {
        return replica.state().kv().range(range)
                        instanceof KvAnswer.Answered(KvResult.Ranged(var found, _, _, var revision))
                ? new Look(found.stream().findFirst(), revision)
                : new Look(Optional.empty(), replica.state().kv().revision());
    }

    private CompletableFuture<Outcome> write(Operation operation) {
        return replica.execute(Command.sentBy(asker, new Command.Write(operation)));
    }

    private static @Nullable KvResult done(Outcome outcome) {
        return outcome instanceof Outcome.Applied(Result.Kv(var answer, _), _, _) ? answer : null;
    }

    private static List<Compare> isAt(Place place) {
        return isCreatedAt(place.key(), place.createRevision());
    }

    private static List<Compare> isCreatedAt(Bytes key, long revision) {
        var operand = new Compare.Operand.CreateRevision(revision);
        return List.of(new Compare(KeyRange.single(key), Compare.Relation.EQUAL, operand));
    }

    private static Bytes folder(Bytes name) {
        return join(name, "/");
    }

    /**
 * The range of all keys with a prefix: '0' follows '/' in byte order.
 */
    private static KeyRange below(Bytes folder) {
        var end = folder.toByteArray();
        end[end.length - 1]++;
        return new KeyRange(folder, Bytes.wrap(end));
    }

    /**
 * Formats a number in signed hex, as Go does.
 */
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
