package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/**
 * A checker that the compacted revision never decreases in real time. Each response bounds it from
 * below or above. Others may compact too, so a rejection alone is never a violation.
 */
final class CompactionChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.COMPACTION);
    private final List<RevisionSpan> atLeast = new ArrayList<>();
    private final List<RevisionSpan> atMost = new ArrayList<>();
    private final Map<Long, Integer> requests = new HashMap<>();

    void accept(HistoryLine.Operation operation, int line) {
        long revision = operation.request().revision();
        var reply = operation.reply();
        boolean compacts = operation.request().verb() == OpRequest.Type.COMPACT;
        if (revision == 0) {
            return;
        }
        if (compacts && reply.outcome() != OpReply.Outcome.FAILED) {
            requests.put(revision, line);
        }
        if (reply.rejectedAs(OpReply.Rejection.COMPACTED)) {
            collector.countCase();
            atLeast.add(RevisionSpan.of(operation, compacts ? revision : revision + 1, line));
        } else if (reply.succeeded()) {
            atMost.add(RevisionSpan.of(operation, compacts ? revision - 1 : revision, line));
            if (compacts) {
                collector.countCase();
                atLeast.add(RevisionSpan.of(operation, revision, line));
            }
        }
    }

    void accept(HistoryLine.Watch watch, int line) {
        watch.replies().stream()
                .filter(it -> it.compacted() > 0)
                .forEach(it -> atLeast.add(RevisionSpan.received(it.at(), it.compacted(), line)));
    }

    /** Hashes are taken after the last operation, from members that have caught up. */
    void accept(HistoryLine.Hash hash, int line) {
        atMost.add(new RevisionSpan(line, hash.at(), hash.at(), hash.compacted(), false));
    }

    /** The line that asked for a compaction at this revision so far; 0 for none. */
    int requestLine(long revision) {
        return requests.getOrDefault(revision, 0);
    }

    CheckResult result() {
        var compacted = new HighWaterMark(atLeast);
        for (var later : atMost) {
            var earlier = compacted.above(later.revision(), later.from()).orElse(null);
            if (earlier != null) {
                collector.violation(
                        AnomalyKind.INCONSISTENT_COMPACTION,
                        "Revision %d was reported as compacted, but was available afterwards."
                                .formatted(earlier.revision() - 1),
                        earlier.line(),
                        later.line());
            }
        }
        return collector.result("compactions and rejections");
    }
}
