package turtlelab.checker.check;

import static turtlelab.checker.fixture.EpisodeGenerator.QUIET_KEY;
import static turtlelab.checker.fixture.EpisodeGenerator.SECOND;

import java.util.List;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.HistoryLine.Events;
import turtlelab.checker.history.HistoryLine.Operation;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpReply.Outcome;
import turtlelab.checker.history.OpReply.Rejection;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** Illegal changes to the key operations of a valid history. */
final class KeyMutations {
    private static final OpReply TIMEOUT = OpReply.error(Outcome.UNKNOWN, "timed out");

    private KeyMutations() {}

    @Violates(guarantee = Guarantee.ANSWERS, kind = AnomalyKind.WRONG_READ)
    static void aReadLacksAKey(HistoryEditor history) {
        var read = history.operation(it -> !it.reply().seen().isEmpty());
        var reply = read.reply();
        history.reply(
                read,
                OpReply.at(
                        reply.revision(),
                        reply.wrote(),
                        reply.seen().stream().skip(1).toList()));
    }

    @Violates(guarantee = Guarantee.ANSWERS, kind = AnomalyKind.WRONG_READ)
    static void anOldReadReturnsAnotherRevision(HistoryEditor history) {
        var read = history.operation(
                it -> it.request().revision() > 0 && !it.reply().seen().isEmpty());
        history.request(read, read.request().atRevision(read.reply().revision()));
    }

    @Violates(guarantee = Guarantee.ANSWERS, kind = AnomalyKind.WRONG_READ)
    static void aFutureRevisionIsRead(HistoryEditor history) {
        var read = quietRead(history);
        history.request(read, read.request().atRevision(read.reply().revision() + 1));
    }

    @Violates(guarantee = Guarantee.ANSWERS, kind = AnomalyKind.WRONG_COMPARISON)
    static void aFalseGuardHolds(HistoryEditor history) {
        var txn = history.operation(
                it -> it.reply().wrote() && !it.request().guards().isEmpty());
        var guard = txn.request().guards().getFirst();
        history.request(
                txn,
                OpRequest.txn(
                        new OpRequest.Guard(guard.key(), guard.revision() + 1),
                        txn.request().reads(),
                        txn.request().writes().toArray(OpRequest.Write[]::new)));
    }

    @Violates(guarantee = Guarantee.REGISTERS, kind = AnomalyKind.UNWRITTEN_VALUE)
    static void aValueIsMadeUp(HistoryEditor history) {
        var read = quietRead(history);
        history.reply(read, HistoryBuilder.found(read.reply().revision(), QUIET_KEY, "made up"));
    }

    @Violates(guarantee = Guarantee.WRITES, kind = AnomalyKind.LOST_WRITE)
    static void aWriteIsLost(HistoryEditor history) {
        long revision = put(history).reply().revision();
        history.changes(
                all -> all.stream().filter(it -> it.revision() != revision).toList());
    }

    @Violates(guarantee = Guarantee.WRITES, kind = AnomalyKind.FAILED_WRITE_APPLIED)
    static void aRejectedWriteIsApplied(HistoryEditor history) {
        history.reply(put(history), Rejection.COMPACTED.reply());
    }

    @Violates(guarantee = Guarantee.WRITES, kind = AnomalyKind.UNREQUESTED_CHANGE)
    static void nobodySentAWrite(HistoryEditor history) {
        history.lines.remove(put(history));
    }

    @Violates(guarantee = Guarantee.WRITES, kind = AnomalyKind.REUSED_REVISION)
    static void twoDeletesShareARevision(HistoryEditor history) {
        history.lines.add(history.operation(
                it -> it.request().verb() == OpRequest.Type.DELETE && it.reply().wrote()));
    }

    @Violates(guarantee = Guarantee.WRITES, kind = AnomalyKind.WRONG_LEASE)
    static void aKeyGetsALeaseByItself(HistoryEditor history) {
        var put = history.operation(it -> it.reply().wrote() && it.request().lease() != 0);
        var write = put.request().writes().getFirst();
        history.request(put, OpRequest.put(write.key(), write.value(), 0));
    }

    @Violates(guarantee = Guarantee.ORDER, kind = AnomalyKind.STALE_REVISION)
    static void aReadIsStale(HistoryEditor history) {
        var reads = history.all(Operation.class, KeyMutations::isQuietRead);
        var read = history.operation(reads.subList(0, reads.size() - 1)::contains);
        history.move(read, reads.getLast().at(), reads.getLast().until());
    }

    @Violates(guarantee = Guarantee.REGISTERS, kind = AnomalyKind.OLD_VALUE)
    static void anOldValueReturns(HistoryEditor history) {
        aReadIsStale(history);
    }

    @Violates(guarantee = Guarantee.ORDER, kind = AnomalyKind.STALE_REVISION)
    static void aReadIsOlderThanAnEvent(HistoryEditor history) {
        var read = quietRead(history);
        var event = history.any(
                Events.class,
                it -> it.changes().getFirst().revision() == read.reply().revision() + 1);
        history.replace(event, new Events(event.member(), read.at() - 1, event.changes()));
    }

    @Violates(guarantee = Guarantee.ORDER, kind = AnomalyKind.EVENT_BEFORE_REQUEST)
    static void anEventPrecedesItsRequest(HistoryEditor history) {
        var put = history.operation(it -> it.reply().wrote() && it.request().lease() != 0);
        history.move(put, put.until(), put.until());
    }

    @Violates(guarantee = Guarantee.ORDER, kind = AnomalyKind.STALE_REVISION)
    static void aKeyVanishesBeforeItsDeleteIsSent(HistoryEditor history) {
        var delete = history.operation(it -> it.request().verb() == OpRequest.Type.DELETE
                && it.request().toString().contains("watched/"));
        long late = delete.at() + 30 * SECOND;
        history.replace(delete, new Operation(1, delete.member(), late, late + SECOND, delete.request(), TIMEOUT));
    }

    @Violates(guarantee = Guarantee.ORDER, kind = AnomalyKind.STALE_REVISION)
    static void aPastRevisionIsCalledFuture(HistoryEditor history) {
        var read = history.operation(it -> it.reply().rejectedAs(Rejection.FUTURE_REVISION));
        history.request(read, read.request().atRevision(read.request().revision() - 1));
    }

    @Violates(guarantee = Guarantee.COMPACTION, kind = AnomalyKind.INCONSISTENT_COMPACTION)
    static void aCompactedRevisionIsRead(HistoryEditor history) {
        var late = history.operation(it -> it.reply().rejectedAs(Rejection.COMPACTED));
        history.reply(
                late,
                history.operation(it -> it.request().equals(late.request())
                                && it.reply().succeeded())
                        .reply());
    }

    @Violates(guarantee = Guarantee.COMPACTION, kind = AnomalyKind.INCONSISTENT_COMPACTION)
    static void anAvailableRevisionIsCalledCompacted(HistoryEditor history) {
        var read = history.operation(it -> it.reply().rejectedAs(Rejection.FUTURE_REVISION));
        history.reply(read, Rejection.COMPACTED.reply());
    }

    @Violates(guarantee = Guarantee.HASHES, kind = AnomalyKind.DIFFERENT_HASHES)
    static void aHashDiffers(HistoryEditor history) {
        var it = history.any(HistoryLine.Hash.class, _ -> true);
        history.replace(it, new HistoryLine.Hash(it.member(), it.at(), it.compacted(), it.revision(), it.hash() + 1));
    }

    @Violates(guarantee = Guarantee.RECOVERY, kind = AnomalyKind.SLOW_RECOVERY)
    static void writesFailLongAfterHealing(HistoryEditor history) {
        long at = history.any(HistoryLine.Healed.class, _ -> true).at() + SECOND / 4;
        history.lines.add(new Operation(1, "turtle1", at, at + 1, OpRequest.put("k/1", "late", 0), TIMEOUT));
    }

    @Violates(guarantee = Guarantee.AVAILABILITY, kind = AnomalyKind.UNAVAILABLE)
    static void noReadIsServed(HistoryEditor history) {
        history.all(Operation.class, KeyMutations::isQuietRead).forEach(it -> history.reply(it, TIMEOUT));
    }

    @Violates(guarantee = Guarantee.AVAILABILITY, kind = AnomalyKind.UNAVAILABLE)
    static void noWriteIsServed(HistoryEditor history) {
        history.all(Operation.class, it -> it.request().toString().startsWith("put " + QUIET_KEY))
                .forEach(it -> history.reply(it, TIMEOUT));
    }

    @Violates(guarantee = Guarantee.CRASHES, kind = AnomalyKind.CRASH)
    static void aNodePanics(HistoryEditor history) {
        history.lines.add(new HistoryLine.Crash("turtle2", put(history).at(), List.of("panic: oh")));
    }

    private static Operation put(HistoryEditor history) {
        var last = history.all(Operation.class, _ -> true).getLast();
        return history.operation(
                it -> it.request().verb() == OpRequest.Type.PUT && it.reply().wrote() && !it.equals(last));
    }

    private static Operation quietRead(HistoryEditor history) {
        return history.operation(KeyMutations::isQuietRead);
    }

    private static boolean isQuietRead(Operation operation) {
        return operation.request().equals(OpRequest.get(QUIET_KEY));
    }
}
