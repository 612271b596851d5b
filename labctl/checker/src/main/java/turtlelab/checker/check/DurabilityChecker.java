package turtlelab.checker.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.RunImpact;

/**
 * A checker that every acknowledged write is in the revision model, and every other change has a
 * matching request. Values are unique, so the model also resolves puts of unknown outcome.
 */
final class DurabilityChecker {

    /** Deletes are indistinguishable, so the earliest request explains the earliest change. */
    private static final Comparator<Unacknowledged> BY_START =
            Comparator.comparingLong(it -> it.operation().at());

    private final ViolationCollector collector = new ViolationCollector(Guarantee.WRITES);
    private final Map<OpRequest.Write, Queue<Unacknowledged>> unacknowledged = new HashMap<>();
    private final LostWriteCounter uniqueKeys = new LostWriteCounter();
    private final RevisionModel model;
    private long rewrittenAt;
    private int rewriteLine;

    private record Unacknowledged(HistoryLine.Operation operation, int line) {}

    /** An operation of unknown outcome that took effect. */
    record AppliedWrite(HistoryLine.Operation operation, int line, long revision) {}

    DurabilityChecker(RevisionModel model) {
        this.model = model;
    }

    void accept(HistoryLine.Operation operation, int line) {
        checkRewrite(operation, line);
        uniqueKeys.accept(operation, line, collector);
        var reply = operation.reply();
        if (reply.wrote() && reply.revision() <= model.lastRevision()) {
            claim(operation, reply.revision(), line);
        } else if (!reply.succeeded()) {
            for (var write : operation.request().writes()) {
                if (!write.deletes() || reply.outcome() == OpReply.Outcome.UNKNOWN) {
                    unacknowledged
                            .computeIfAbsent(write, _ -> new PriorityQueue<>(1, BY_START))
                            .add(new Unacknowledged(operation, line));
                }
            }
        }
    }

    /** The last key is outside the model. It has one client, whose lines are in order. */
    private void checkRewrite(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        var verb = operation.request().verb();
        if (reply.succeeded() && verb == OpRequest.Type.REWRITE) {
            rewrittenAt = reply.revision();
            rewriteLine = line;
        } else if (reply.succeeded() && verb == OpRequest.Type.READ_REWRITTEN && rewrittenAt > 0) {
            collector.countCase();
            if (reply.seen().stream().noneMatch(it -> it.revision() >= rewrittenAt)) {
                collector.violation(
                        AnomalyKind.LOST_WRITE,
                        "A write is lost: the last key was put at revision %d, but a later read lacks that."
                                .formatted(rewrittenAt),
                        rewriteLine,
                        line);
            }
        }
    }

    private void claim(HistoryLine.Operation operation, long revision, int line) {
        var request = operation.request();
        collector.countCase();
        var changes = model.changesAt(revision);
        var writes = changes.stream().map(DurabilityChecker::write).toList();
        boolean wasTaken = changes.stream().anyMatch(it -> it.writerLine != 0 && it.observedAt < operation.at());
        if (!writes.equals(request.writes()) && wasTaken) { // as after a restore, which loses the earlier write
            collector.violation(
                    AnomalyKind.LOST_WRITE,
                    "A write is lost: revision %d was %s, but was later given to %s."
                            .formatted(revision, writes, request.writes()),
                    line,
                    changes.getFirst().line);
        } else if (!writes.equals(request.writes())) {
            collector.violation(
                    AnomalyKind.LOST_WRITE,
                    "A write is lost: revision %d should be %s, but is %s."
                            .formatted(
                                    revision, request.writes(), changes.isEmpty() ? "unknown to all watches" : writes),
                    line,
                    changes.isEmpty() ? 0 : changes.getFirst().line);
        } else if (changes.stream().anyMatch(it -> it.writerLine != 0)) {
            collector.violation(
                    AnomalyKind.REUSED_REVISION,
                    "Two writes were acknowledged with revision %d.".formatted(revision),
                    changes.getFirst().writerLine,
                    line);
        } else {
            changes.forEach(it -> it.writerLine = line);
            changes.forEach(it -> checkLease(it, it.change.deletes() ? 0 : request.lease(), line));
        }
    }

    private void checkLease(RevisionModel.Entry entry, long requested, int line) {
        if (entry.change.lease() != requested) {
            collector.violation(
                    AnomalyKind.WRONG_LEASE,
                    "The request named lease %x, but %s with lease %x."
                            .formatted(requested, entry.change, entry.change.lease()),
                    line,
                    entry.line);
        }
    }

    /** Matches unacknowledged changes to requests. Call it after the last operation. */
    List<AppliedWrite> resolveUnknown() {
        var found = new ArrayList<AppliedWrite>();
        for (var entry : model.entries()) {
            if (entry.writerLine == 0 && !OpRequest.isLockKey(entry.change.key())) {
                explain(entry, found);
            }
        }
        for (var entry : model.disputed()) {
            var writer = candidates(entry).peek();
            if (writer != null) {
                checkNotFailed(writer, entry);
            }
        }
        return found;
    }

    private void explain(RevisionModel.Entry entry, List<AppliedWrite> found) {
        if (entry.change.deletes() && model.leaseBefore(entry) != 0) {
            var possible = candidates(entry).peek();
            if (possible != null && possible.operation().at() <= entry.observedAt) {
                entry.writerLine = possible.line(); // so it is no evidence that the lease ended
            }
            return;
        }
        var writer = candidates(entry).poll();
        if (writer == null) {
            collector.violation(
                    AnomalyKind.UNREQUESTED_CHANGE,
                    "No request is left to explain that %s.".formatted(entry.change),
                    entry.line);
        } else if (checkNotFailed(writer, entry)) {
            claim(writer.operation(), entry.revision(), writer.line());
            found.add(new AppliedWrite(writer.operation(), writer.line(), entry.revision()));
        }
    }

    private Queue<Unacknowledged> candidates(RevisionModel.Entry entry) {
        return unacknowledged.getOrDefault(write(entry), new ArrayDeque<>(0));
    }

    private boolean checkNotFailed(Unacknowledged writer, RevisionModel.Entry entry) {
        boolean failed = writer.operation().reply().outcome() == OpReply.Outcome.FAILED;
        if (failed) {
            collector.violation(
                    AnomalyKind.FAILED_WRITE_APPLIED,
                    "A write was reported as failed, but %s.".formatted(entry.change),
                    writer.line(),
                    entry.line);
        }
        return !failed;
    }

    private static OpRequest.Write write(RevisionModel.Entry entry) {
        return new OpRequest.Write(entry.change.key(), entry.change.value());
    }

    /** The count of lost writes, if the run had unique keys. Call it before {@link #result}. */
    Optional<RunImpact.Loss> countLoss(StepIndex steps) {
        var loss = uniqueKeys.count(steps);
        if (loss.filter(it -> it.unread() > 0).isPresent()) {
            collector.inconclusive("the unique keys could not be read at the end");
        }
        return loss;
    }

    CheckResult result() {
        return collector.result("writes");
    }
}
