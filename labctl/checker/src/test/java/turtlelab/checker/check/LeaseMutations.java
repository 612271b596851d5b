package turtlelab.checker.check;

import static turtlelab.checker.fixture.EpisodeGenerator.SECOND;
import static turtlelab.checker.fixture.EpisodeGenerator.TTL;

import java.util.List;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.history.HistoryLine.Operation;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpReply.Rejection;
import turtlelab.checker.history.OpRequest.Type;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** Illegal changes to the leases and locks of a valid history. */
final class LeaseMutations {
    private LeaseMutations() {}

    static List<HistoryMutation> ofExpiry() {
        var early = AnomalyKind.EARLY_EXPIRY;
        return List.of(
                new HistoryMutation(
                        "a key expires early",
                        Guarantee.LEASES,
                        early,
                        h -> h.reply(renewal(h), OpReply.ofLease(2 * TTL))),
                new HistoryMutation(
                        "a keepalive finds a valid lease gone",
                        Guarantee.LEASES,
                        early,
                        h -> h.reply(renewal(h), OpReply.ofLease(0))),
                new HistoryMutation(
                        "a new lease is not found",
                        Guarantee.LEASES,
                        early,
                        h ->
                                h.reply(
                                        h.operation(
                                                it ->
                                                        it.reply().wrote()
                                                                && it.request().lease() != 0),
                                        Rejection.LEASE_NOT_FOUND.reply())),
                new HistoryMutation(
                        "a key is read long after its TTL",
                        Guarantee.EXPIRY,
                        AnomalyKind.OVERDUE_EXPIRY,
                        h -> h.shift(renewal(h).until() + 1, 120 * SECOND)),
                new HistoryMutation(
                        "a keepalive succeeds long after the TTL",
                        Guarantee.EXPIRY,
                        AnomalyKind.OVERDUE_EXPIRY,
                        h -> h.shift(renewal(h).at(), 120 * SECOND)));
    }

    static List<HistoryMutation> ofRevocation() {
        var used = AnomalyKind.LEASE_USED_AFTER_END;
        return List.of(
                new HistoryMutation(
                        "a keepalive succeeds after the end",
                        Guarantee.REVOCATION,
                        used,
                        h ->
                                h.reply(
                                        h.operation(
                                                it ->
                                                        it.request().verb() == Type.KEEPALIVE
                                                                && it.reply().ttl() == 0),
                                        OpReply.ofLease(TTL))),
                new HistoryMutation(
                        "a lease is revoked twice",
                        Guarantee.REVOCATION,
                        used,
                        h -> {
                            var it = h.operation(one -> one.request().verb() == Type.REVOKE);
                            h.lines.add(
                                    new Operation(
                                            1,
                                            it.member(),
                                            it.until() + 1,
                                            it.until() + 2,
                                            it.request(),
                                            it.reply()));
                        }),
                new HistoryMutation(
                        "a key survives a revoke",
                        Guarantee.REVOCATION,
                        AnomalyKind.KEY_OUTLIVES_LEASE,
                        h -> {
                            var key =
                                    "revoked/b"
                                            + h.operation(
                                                            it ->
                                                                    it.reply()
                                                                            .rejectedAs(
                                                                                    Rejection
                                                                                            .LEASE_NOT_FOUND))
                                                    .request()
                                                    .lease();
                            h.changes(
                                    all ->
                                            all.stream()
                                                    .filter(
                                                            it ->
                                                                    !(it.deletes()
                                                                            && it.key()
                                                                                    .equals(key)))
                                                    .toList());
                        }));
    }

    static List<HistoryMutation> ofLocks() {
        return List.of(
                new HistoryMutation(
                        "a waiter does not wait",
                        Guarantee.LOCKS,
                        AnomalyKind.LOCK_OUT_OF_TURN,
                        h -> {
                            var second = locks(h).get(1);
                            h.reply(
                                    second,
                                    OpReply.at(second.reply().revision() - 1, false, List.of()));
                        }),
                new HistoryMutation(
                        "a lock is granted after its lease ended",
                        Guarantee.LOCKS,
                        AnomalyKind.LOCK_WITHOUT_LEASE,
                        h -> {
                            var lock = h.operation(it -> it.request().verb() == Type.LOCK);
                            h.reply(lock, h.related(lock, Type.REVOKE).getFirst().reply());
                        }),
                new HistoryMutation(
                        "a holder's key vanishes",
                        Guarantee.LOCKS,
                        AnomalyKind.TWO_LOCK_HOLDERS,
                        h -> h.lines.removeAll(h.related(locks(h).get(2), Type.REVOKE))),
                new HistoryMutation(
                        "a holder's lease ends early",
                        Guarantee.LEASES,
                        AnomalyKind.EARLY_EXPIRY,
                        h ->
                                h.lines.removeAll(
                                        h.related(h.operation(locks(h)::contains), Type.REVOKE))));
    }

    /** In pairs: a holder, then its waiter. */
    private static List<Operation> locks(HistoryEditor history) {
        return history.all(Operation.class, it -> it.request().verb() == Type.LOCK);
    }

    private static Operation renewal(HistoryEditor history) {
        return history.operation(
                it -> it.request().verb() == Type.KEEPALIVE && it.reply().ttl() > 0);
    }
}
