package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/** A checker that compares each response with the store's state at the reported revision. */
final class ReadConsistencyChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.ANSWERS);
    private final RevisionModel model;

    ReadConsistencyChecker(RevisionModel model) {
        this.model = model;
    }

    /** Checks a successful operation. */
    void accept(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        if (reply.revision() > model.lastRevision()) {
            collector.inconclusive(model.whyIncomplete());
            return;
        }
        collector.countCase();
        long before = reply.wrote() ? reply.revision() - 1 : reply.revision();
        long asked = operation.request().revision();
        if (asked > before) {
            collector.violation(
                    AnomalyKind.WRONG_READ,
                    "Revision %d was read while the store was at %d.".formatted(asked, before),
                    line);
        } else {
            checkReads(operation, asked == 0 ? before : asked, line);
        }
        checkDecision(operation.request(), reply.wrote(), before, line);
    }

    private void checkReads(HistoryLine.Operation operation, long revision, int line) {
        var expected = new ArrayList<OpReply.Pair>();
        for (var read : operation.request().reads()) {
            for (var key : model.keys(read)) {
                model.live(key, revision)
                        .ifPresent(it -> expected.add(new OpReply.Pair(key, it.change.value(), it.revision())));
            }
        }
        var seen = operation.reply().seen();
        if (!expected.equals(seen)) {
            var missed = expected.stream().filter(it -> !seen.contains(it));
            var wrong = Stream.concat(missed, seen.stream().filter(it -> !expected.contains(it)))
                    .findFirst();
            collector.violation(
                    AnomalyKind.WRONG_READ,
                    "At revision %d the store had %s, but a read returned %s."
                            .formatted(revision, abbreviate(expected, seen), abbreviate(seen, expected)),
                    wrong.map(it -> lineOf(it.key(), revision)).orElse(0),
                    line);
        }
    }

    /** Of many keys, only their number and the first that the other list lacks. */
    private static String abbreviate(List<OpReply.Pair> pairs, List<OpReply.Pair> others) {
        if (pairs.size() <= OpReply.MAX_SHOWN) {
            return pairs.toString();
        }
        var own = pairs.stream().filter(it -> !others.contains(it)).findFirst();
        return pairs.size() + " keys" + own.map(it -> " with " + it).orElse("");
    }

    /** Checks whether the request had to write, given the state at this revision. */
    void checkDecision(OpRequest request, boolean wrote, long revision, int line) {
        boolean mustWrite = request.guards().stream().allMatch(it -> modRevision(it.key(), revision) == it.revision())
                && request.writes().stream().anyMatch(it -> !it.deletes() || modRevision(it.key(), revision) != 0);
        if (mustWrite != wrote) {
            int other = request.guards().isEmpty()
                    ? 0
                    : lineOf(request.guards().getFirst().key(), revision);
            var mistake = mustWrite ? "should have written, but did not" : "should not have written, but did";
            collector.violation(
                    AnomalyKind.WRONG_COMPARISON,
                    "After revision %d '%s' %s.".formatted(revision, request, mistake),
                    other,
                    line);
        }
    }

    private long modRevision(String key, long revision) {
        return model.live(key, revision).map(RevisionModel.Entry::revision).orElse(0L);
    }

    private int lineOf(String key, long revision) {
        return model.last(key, revision).map(it -> it.line).orElse(0);
    }

    CheckResult result() {
        return collector.result("responses");
    }
}
