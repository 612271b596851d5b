package turtlelab.checker.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/**
 * A checker that every acknowledged write is in the revision model, and every other change has a
 * matching request. Values are unique, so the model also resolves puts of unknown outcome.
 */
final class DurabilityChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.WRITES);
    private final Map<OpRequest.Write, Deque<Unacknowledged>> unacknowledged = new HashMap<>();
    private final RevisionModel model;

    private record Unacknowledged(HistoryLine.Operation operation, int line) {}

    /** An operation of unknown outcome that took effect. */
    record AppliedWrite(HistoryLine.Operation operation, int line, long revision) {}

    DurabilityChecker(RevisionModel model) {
        this.model = model;
    }

    void accept(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        if (reply.wrote() && reply.revision() <= model.lastRevision()) {
            claim(operation.request(), reply.revision(), line);
        } else if (!reply.succeeded()) {
            for (var write : operation.request().writes()) {
                if (!write.deletes() || reply.outcome() == OpReply.Outcome.UNKNOWN) {
                    unacknowledged
                            .computeIfAbsent(write, _ -> new ArrayDeque<>(1))
                            .add(new Unacknowledged(operation, line));
                }
            }
        }
    }

    private void claim(OpRequest request, long revision, int line) {
        collector.countCase();
        var changes = model.changesAt(revision);
        var writes = changes.stream().map(DurabilityChecker::write).toList();
        if (!writes.equals(request.writes())) {
            collector.violation(
                    "A write is lost: revision %d should be %s, but is %s."
                            .formatted(
                                    revision,
                                    request.writes(),
                                    changes.isEmpty() ? "unknown to all watches" : writes),
                    line,
                    changes.isEmpty() ? 0 : changes.getFirst().line);
        } else if (changes.stream().anyMatch(it -> it.writerLine != 0)) {
            collector.violation(
                    "Two writes were acknowledged with revision %d.".formatted(revision),
                    changes.getFirst().writerLine,
                    line);
        } else {
            changes.forEach(it -> it.writerLine = line);
        }
    }

    /** Matches unacknowledged changes to requests. Call it after the last operation. */
    List<AppliedWrite> resolveUnknown() {
        var found = new ArrayList<AppliedWrite>();
        for (var entry : model.entries()) {
            if (entry.writerLine == 0 && !isByTheCluster(entry)) {
                explain(entry, found);
            }
        }
        return found;
    }

    private void explain(RevisionModel.Entry entry, List<AppliedWrite> found) {
        var writer = unacknowledged.getOrDefault(write(entry), new ArrayDeque<>()).poll();
        if (writer == null) {
            collector.violation(
                    "No request is left to explain that %s.".formatted(entry.change), entry.line);
        } else if (writer.operation().reply().outcome() == OpReply.Outcome.FAILED) {
            collector.violation(
                    "A write was reported as failed, but %s.".formatted(entry.change),
                    writer.line(),
                    entry.line);
        } else {
            claim(writer.operation().request(), entry.revision(), writer.line());
            if (!entry.change.deletes()) { // deletes are indistinguishable from each other
                found.add(new AppliedWrite(writer.operation(), writer.line(), entry.revision()));
            }
        }
    }

    private boolean isByTheCluster(RevisionModel.Entry entry) {
        return entry.change.key().startsWith(OpRequest.LOCK)
                || (entry.change.deletes() && model.leaseBefore(entry) != 0);
    }

    private static OpRequest.Write write(RevisionModel.Entry entry) {
        return new OpRequest.Write(entry.change.key(), entry.change.value());
    }

    CheckResult result() {
        return collector.result("writes");
    }
}
