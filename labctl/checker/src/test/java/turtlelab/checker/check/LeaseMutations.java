package turtlelab.checker.check;

import static turtlelab.checker.fixture.EpisodeGenerator.SECOND;
import static turtlelab.checker.fixture.EpisodeGenerator.TTL;

import java.util.List;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.HistoryLine.Operation;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpReply.Rejection;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** Illegal changes to the leases and locks of a valid history. */
final class LeaseMutations {
    private LeaseMutations() {}

    @Violates(guarantee = Guarantee.LEASES, kind = AnomalyKind.EARLY_EXPIRY)
    static void aKeyExpiresEarly(HistoryEditor history) {
        history.reply(renewal(history), OpReply.ofLease(2 * TTL));
    }

    @Violates(guarantee = Guarantee.LEASES, kind = AnomalyKind.EARLY_EXPIRY)
    static void aKeepaliveFindsAValidLeaseGone(HistoryEditor history) {
        history.reply(renewal(history), OpReply.ofLease(0));
    }

    @Violates(guarantee = Guarantee.LEASES, kind = AnomalyKind.EARLY_EXPIRY)
    static void aNewLeaseIsNotFound(HistoryEditor history) {
        history.reply(
                history.operation(it -> it.reply().wrote() && it.request().lease() != 0),
                Rejection.LEASE_NOT_FOUND.reply());
    }

    @Violates(guarantee = Guarantee.LEASES, kind = AnomalyKind.LATE_KEEPALIVE)
    static void aKeepaliveWaitsAtAWorkingLeader(HistoryEditor history) {
        addLateKeepAlive(history, "turtle1", 5);
    }

    /**
     * Adds a lease of 5 s that expires while turtle1 leads, and its member grants for so many
     * seconds.
     */
    static void addLateKeepAlive(HistoryEditor history, String member, int servedSeconds) {
        var end = history.lines.removeLast();
        long at = end.at() + SECOND;
        long lease = 1L << 60;
        history.lines.add(new HistoryLine.Leader("turtle1", at, 99));
        history.lines.add(new Operation(1, member, at, at + 1, OpRequest.grant(lease, 5), OpReply.ofLease(5)));
        for (int i = 0; i < servedSeconds; i++) {
            long sent = at + i * SECOND + 10;
            history.lines.add(
                    new Operation(1, member, sent, sent + 1, OpRequest.grant(lease + 1 + i, 5), OpReply.ofLease(5)));
        }
        history.lines.add(new Operation(
                2,
                member,
                at + 2,
                at + 6 * SECOND,
                OpRequest.withLease(OpRequest.Type.KEEPALIVE, lease),
                OpReply.ofLease(0)));
        history.lines.add(new HistoryLine.End(at + 7 * SECOND, ""));
    }

    @Violates(guarantee = Guarantee.EXPIRY, kind = AnomalyKind.OVERDUE_EXPIRY)
    static void aKeyIsReadLongAfterItsTtl(HistoryEditor history) {
        history.shift(renewal(history).until() + 1, 120 * SECOND);
    }

    @Violates(guarantee = Guarantee.EXPIRY, kind = AnomalyKind.OVERDUE_EXPIRY)
    static void aKeepaliveSucceedsLongAfterTheTtl(HistoryEditor history) {
        history.shift(renewal(history).at(), 120 * SECOND);
    }

    @Violates(guarantee = Guarantee.REVOCATION, kind = AnomalyKind.LEASE_USED_AFTER_END)
    static void aKeepaliveSucceedsAfterTheEnd(HistoryEditor history) {
        history.reply(
                history.operation(it -> it.request().verb() == OpRequest.Type.KEEPALIVE
                        && it.reply().ttl() == 0),
                OpReply.ofLease(TTL));
    }

    @Violates(guarantee = Guarantee.REVOCATION, kind = AnomalyKind.LEASE_USED_AFTER_END)
    static void aLeaseIsRevokedTwice(HistoryEditor history) {
        var it = history.operation(one -> one.request().verb() == OpRequest.Type.REVOKE);
        history.lines.add(new Operation(1, it.member(), it.until() + 1, it.until() + 2, it.request(), it.reply()));
    }

    @Violates(guarantee = Guarantee.REVOCATION, kind = AnomalyKind.KEY_OUTLIVES_LEASE)
    static void aKeySurvivesARevoke(HistoryEditor history) {
        var put = history.operation(it -> it.reply().rejectedAs(Rejection.LEASE_NOT_FOUND));
        var key = "revoked/b" + put.request().lease();
        history.changes(all -> all.stream()
                .filter(it -> !(it.deletes() && it.key().equals(key)))
                .toList());
    }

    @Violates(guarantee = Guarantee.LOCKS, kind = AnomalyKind.LOCK_OUT_OF_TURN)
    static void aWaiterDoesNotWait(HistoryEditor history) {
        var second = locks(history).get(1);
        history.reply(second, OpReply.at(second.reply().revision() - 1, false, List.of()));
    }

    @Violates(guarantee = Guarantee.LOCKS, kind = AnomalyKind.LOCK_WITHOUT_LEASE)
    static void aLockIsGrantedAfterItsLeaseEnded(HistoryEditor history) {
        var lock = history.operation(it -> it.request().verb() == OpRequest.Type.LOCK);
        history.reply(
                lock, history.related(lock, OpRequest.Type.REVOKE).getFirst().reply());
    }

    @Violates(guarantee = Guarantee.LOCKS, kind = AnomalyKind.TWO_LOCK_HOLDERS)
    static void aHoldersKeyVanishes(HistoryEditor history) {
        history.lines.removeAll(history.related(locks(history).get(2), OpRequest.Type.REVOKE));
    }

    @Violates(guarantee = Guarantee.LEASES, kind = AnomalyKind.EARLY_EXPIRY)
    static void aHoldersLeaseEndsEarly(HistoryEditor history) {
        history.lines.removeAll(history.related(history.operation(locks(history)::contains), OpRequest.Type.REVOKE));
    }

    /** In pairs: a holder, then its waiter. */
    private static List<Operation> locks(HistoryEditor history) {
        return history.all(Operation.class, it -> it.request().verb() == OpRequest.Type.LOCK);
    }

    private static Operation renewal(HistoryEditor history) {
        return history.operation(it ->
                it.request().verb() == OpRequest.Type.KEEPALIVE && it.reply().ttl() > 0);
    }
}
