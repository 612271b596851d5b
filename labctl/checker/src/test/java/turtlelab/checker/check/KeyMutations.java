package turtlelab.checker.check;

import static turtlelab.checker.fixture.EpisodeGenerator.QUIET_KEY;
import static turtlelab.checker.fixture.EpisodeGenerator.SECOND;

import java.util.List;
import java.util.function.Consumer;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.HistoryLine.Events;
import turtlelab.checker.history.HistoryLine.Operation;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpReply.Outcome;
import turtlelab.checker.history.OpReply.Rejection;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.OpRequest.Type;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** Illegal changes to the key operations of a valid history. */
final class KeyMutations {
    private static final OpReply TIMEOUT = OpReply.error(Outcome.UNKNOWN, "timed out");

    private KeyMutations() {}

    static List<HistoryMutation> ofResponses() {
        return List.of(
                new HistoryMutation(
                        "a read lacks a key",
                        Guarantee.ANSWERS,
                        AnomalyKind.WRONG_READ,
                        h -> {
                            var read = h.operation(it -> !it.reply().seen().isEmpty());
                            var reply = read.reply();
                            h.reply(
                                    read,
                                    OpReply.at(
                                            reply.revision(),
                                            reply.wrote(),
                                            reply.seen().stream().skip(1).toList()));
                        }),
                new HistoryMutation(
                        "an old read returns another revision",
                        Guarantee.ANSWERS,
                        AnomalyKind.WRONG_READ,
                        h -> {
                            var read =
                                    h.operation(
                                            it ->
                                                    it.request().revision() > 0
                                                            && !it.reply().seen().isEmpty());
                            h.request(read, read.request().atRevision(read.reply().revision()));
                        }),
                new HistoryMutation(
                        "a future revision is read",
                        Guarantee.ANSWERS,
                        AnomalyKind.WRONG_READ,
                        h -> {
                            var read = quietRead(h);
                            h.request(read, read.request().atRevision(read.reply().revision() + 1));
                        }),
                new HistoryMutation(
                        "a false guard holds",
                        Guarantee.ANSWERS,
                        AnomalyKind.WRONG_COMPARISON,
                        h -> {
                            var txn =
                                    h.operation(
                                            it ->
                                                    it.reply().wrote()
                                                            && !it.request().guards().isEmpty());
                            var guard = txn.request().guards().getFirst();
                            h.request(
                                    txn,
                                    OpRequest.txn(
                                            new OpRequest.Guard(guard.key(), guard.revision() + 1),
                                            txn.request().reads(),
                                            txn.request()
                                                    .writes()
                                                    .toArray(OpRequest.Write[]::new)));
                        }),
                new HistoryMutation(
                        "a value is made up",
                        Guarantee.REGISTERS,
                        AnomalyKind.UNWRITTEN_VALUE,
                        h -> {
                            var read = quietRead(h);
                            h.reply(
                                    read,
                                    HistoryBuilder.found(
                                            read.reply().revision(), QUIET_KEY, "made up"));
                        }));
    }

    static List<HistoryMutation> ofWrites() {
        return List.of(
                new HistoryMutation(
                        "a write is lost",
                        Guarantee.WRITES,
                        AnomalyKind.LOST_WRITE,
                        h -> {
                            long revision = put(h).reply().revision();
                            h.changes(
                                    all ->
                                            all.stream()
                                                    .filter(it -> it.revision() != revision)
                                                    .toList());
                        }),
                new HistoryMutation(
                        "a rejected write is applied",
                        Guarantee.WRITES,
                        AnomalyKind.FAILED_WRITE_APPLIED,
                        h -> h.reply(put(h), Rejection.COMPACTED.reply())),
                new HistoryMutation(
                        "nobody sent a write",
                        Guarantee.WRITES,
                        AnomalyKind.UNREQUESTED_CHANGE,
                        h -> h.lines.remove(put(h))),
                new HistoryMutation(
                        "two deletes share a revision",
                        Guarantee.WRITES,
                        AnomalyKind.REUSED_REVISION,
                        h ->
                                h.lines.add(
                                        h.operation(
                                                it ->
                                                        it.request().verb() == Type.DELETE
                                                                && it.reply().wrote()))),
                new HistoryMutation(
                        "a key gets a lease by itself",
                        Guarantee.WRITES,
                        AnomalyKind.WRONG_LEASE,
                        h -> {
                            var put =
                                    h.operation(
                                            it -> it.reply().wrote() && it.request().lease() != 0);
                            var write = put.request().writes().getFirst();
                            h.request(put, OpRequest.put(write.key(), write.value(), 0));
                        }));
    }

    static List<HistoryMutation> ofOrder() {
        Consumer<HistoryEditor> lateRead =
                h -> {
                    var reads = h.all(Operation.class, KeyMutations::isQuietRead);
                    var read = h.operation(reads.subList(0, reads.size() - 1)::contains);
                    h.move(read, reads.getLast().at(), reads.getLast().until());
                };
        return List.of(
                new HistoryMutation(
                        "a read is stale", Guarantee.ORDER, AnomalyKind.STALE_REVISION, lateRead),
                new HistoryMutation(
                        "an old value returns",
                        Guarantee.REGISTERS,
                        AnomalyKind.OLD_VALUE,
                        lateRead),
                new HistoryMutation(
                        "a read is older than an event",
                        Guarantee.ORDER,
                        AnomalyKind.STALE_REVISION,
                        h -> {
                            var read = quietRead(h);
                            var event =
                                    h.any(
                                            Events.class,
                                            it ->
                                                    it.changes().getFirst().revision()
                                                            == read.reply().revision() + 1);
                            h.replace(
                                    event,
                                    new Events(event.member(), read.at() - 1, event.changes()));
                        }),
                new HistoryMutation(
                        "an event precedes its request",
                        Guarantee.ORDER,
                        AnomalyKind.EVENT_BEFORE_REQUEST,
                        h -> {
                            var put =
                                    h.operation(
                                            it -> it.reply().wrote() && it.request().lease() != 0);
                            h.move(put, put.until(), put.until());
                        }),
                new HistoryMutation(
                        "a key vanishes before its delete is sent",
                        Guarantee.ORDER,
                        AnomalyKind.STALE_REVISION,
                        h -> {
                            var delete =
                                    h.operation(
                                            it ->
                                                    it.request().verb() == Type.DELETE
                                                            && it.request()
                                                                    .toString()
                                                                    .contains("watched/"));
                            long late = delete.at() + 30 * SECOND;
                            h.replace(
                                    delete,
                                    new Operation(
                                            1,
                                            delete.member(),
                                            late,
                                            late + SECOND,
                                            delete.request(),
                                            TIMEOUT));
                        }),
                new HistoryMutation(
                        "a past revision is called future",
                        Guarantee.ORDER,
                        AnomalyKind.STALE_REVISION,
                        h -> {
                            var read =
                                    h.operation(
                                            it -> it.reply().rejectedAs(Rejection.FUTURE_REVISION));
                            h.request(
                                    read, read.request().atRevision(read.request().revision() - 1));
                        }));
    }

    static List<HistoryMutation> ofCompaction() {
        var kind = AnomalyKind.INCONSISTENT_COMPACTION;
        return List.of(
                new HistoryMutation(
                        "a compacted revision is read",
                        Guarantee.COMPACTION,
                        kind,
                        h -> {
                            var late =
                                    h.operation(it -> it.reply().rejectedAs(Rejection.COMPACTED));
                            h.reply(
                                    late,
                                    h.operation(
                                                    it ->
                                                            it.request().equals(late.request())
                                                                    && it.reply().succeeded())
                                            .reply());
                        }),
                new HistoryMutation(
                        "an available revision is called compacted",
                        Guarantee.COMPACTION,
                        kind,
                        h -> {
                            var read =
                                    h.operation(
                                            it -> it.reply().rejectedAs(Rejection.FUTURE_REVISION));
                            h.reply(read, Rejection.COMPACTED.reply());
                        }));
    }

    static List<HistoryMutation> ofTheCluster() {
        return List.of(
                new HistoryMutation(
                        "a hash differs",
                        Guarantee.HASHES,
                        AnomalyKind.DIFFERENT_HASHES,
                        h -> {
                            var it = h.any(HistoryLine.Hash.class, _ -> true);
                            h.replace(
                                    it,
                                    new HistoryLine.Hash(
                                            it.member(),
                                            it.at(),
                                            it.compacted(),
                                            it.revision(),
                                            it.hash() + 1));
                        }),
                new HistoryMutation(
                        "writes fail long after healing",
                        Guarantee.RECOVERY,
                        AnomalyKind.SLOW_RECOVERY,
                        h -> {
                            long at = h.any(HistoryLine.Healed.class, _ -> true).at() + SECOND / 4;
                            h.lines.add(
                                    new Operation(
                                            1,
                                            "turtle1",
                                            at,
                                            at + 1,
                                            OpRequest.put("k/1", "late", 0),
                                            TIMEOUT));
                        }),
                new HistoryMutation(
                        "no read is served",
                        Guarantee.AVAILABILITY,
                        AnomalyKind.UNAVAILABLE,
                        h ->
                                h.all(Operation.class, KeyMutations::isQuietRead)
                                        .forEach(it -> h.reply(it, TIMEOUT))),
                new HistoryMutation(
                        "no write is served",
                        Guarantee.AVAILABILITY,
                        AnomalyKind.UNAVAILABLE,
                        h ->
                                h.all(
                                                Operation.class,
                                                it ->
                                                        it.request()
                                                                .toString()
                                                                .startsWith("put " + QUIET_KEY))
                                        .forEach(it -> h.reply(it, TIMEOUT))),
                new HistoryMutation(
                        "a node panics",
                        Guarantee.CRASHES,
                        AnomalyKind.CRASH,
                        h ->
                                h.lines.add(
                                        new HistoryLine.Crash(
                                                "turtle2", put(h).at(), List.of("panic: oh")))));
    }

    private static Operation put(HistoryEditor history) {
        var last = history.all(Operation.class, _ -> true).getLast();
        return history.operation(
                it -> it.request().verb() == Type.PUT && it.reply().wrote() && !it.equals(last));
    }

    private static Operation quietRead(HistoryEditor history) {
        return history.operation(KeyMutations::isQuietRead);
    }

    private static boolean isQuietRead(Operation operation) {
        return operation.request().equals(OpRequest.get(QUIET_KEY));
    }
}
