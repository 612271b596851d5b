package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;

/**
 * A checker of real-time order: an operation that starts after a response or a watch event was
 * received must follow it in revision order.
 */
final class RealTimeOrderChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.ORDER);
    private final List<RevisionSpan> spans = new ArrayList<>();
    private final List<RevisionSpan> serializable = new ArrayList<>();

    /** Rejections of a revision as future, each with the highest revision that this allows. */
    private final List<RevisionSpan> rejections = new ArrayList<>();

    private final RevisionModel model;

    RealTimeOrderChecker(RevisionModel model) {
        this.model = model;
    }

    void accept(HistoryLine.Operation operation, int line) {
        var request = operation.request();
        var reply = operation.reply();
        if (reply.rejectedAs(OpReply.Rejection.FUTURE_REVISION)) {
            rejections.add(RevisionSpan.of(operation, request.revision() - 1, line));
        } else if (reply.revision() > 0 && request.verb() != OpRequest.Type.DEFRAGMENT) {
            var kind = request.verb() == OpRequest.Type.SERIALIZABLE ? serializable : spans;
            kind.add(RevisionSpan.of(operation, reply.revision(), line));
        }
    }

    /** Adds a write that has no completion time, since it was never acknowledged. */
    void accept(DurabilityChecker.AppliedWrite write) {
        spans.add(new RevisionSpan(write.line(), write.operation().at(), Long.MAX_VALUE, write.revision(), true));
    }

    /** Adds the events that a short watch received before the members' watches did. */
    void accept(HistoryLine.Watch watch, int line) {
        for (var reply : watch.replies()) {
            if (!reply.changes().isEmpty()) {
                long revision = reply.changes().getLast().revision();
                if (model.firstAfter(revision - 1)
                        .filter(it -> reply.at() < it.observedAt)
                        .isPresent()) {
                    spans.add(RevisionSpan.received(reply.at(), revision, line));
                }
            }
        }
    }

    /** Stale serializable reads are reported as allowed anomalies, not as violations. */
    CheckResult result(Consumer<Counterexample> onAllowed) {
        var known = new HighWaterMark(spans);
        spans.forEach(it -> check(it, known));
        rejections.forEach(it -> checkRejection(it, known));
        stalest(known).ifPresent(onAllowed);
        return collector.result("operations");
    }

    private void check(RevisionSpan span, HighWaterMark known) {
        collector.countCase();
        var earlier = known.above(span.found(), span.from()).orElse(null);
        if (earlier == null) {
            checkAgainstEvents(span);
        } else {
            collector.violation(AnomalyKind.STALE_REVISION, describe(earlier, span), earlier.line(), span.line());
        }
    }

    private void checkRejection(RevisionSpan span, HighWaterMark known) {
        var earlier = known.above(span.revision(), span.from()).orElse(null);
        if (earlier != null) {
            collector.violation(
                    AnomalyKind.STALE_REVISION,
                    "Revision %d was rejected as future after revision %d was returned."
                            .formatted(span.revision() + 1, earlier.revision()),
                    earlier.line(),
                    span.line());
        }
    }

    private void checkAgainstEvents(RevisionSpan span) {
        var event = model.firstAfter(span.found()).orElse(null);
        if (event == null || event.observedAt >= span.from()) {
            return;
        }
        if (event.writerLine == span.line()) {
            collector.violation(
                    AnomalyKind.EVENT_BEFORE_REQUEST,
                    "A watch reported that %s before the request was sent.".formatted(event.change),
                    event.line,
                    span.line());
        } else {
            collector.violation(
                    AnomalyKind.STALE_REVISION,
                    "A watch delivered revision %d. A request that began after that got revision %d."
                            .formatted(event.revision(), span.revision()),
                    event.line,
                    span.line());
        }
    }

    private Optional<Counterexample> stalest(HighWaterMark mark) {
        record Stale(RevisionSpan known, RevisionSpan read) {}
        var stale = new ArrayList<Stale>();
        for (var read : serializable) {
            mark.above(read.revision(), read.from()).ifPresent(it -> stale.add(new Stale(it, read)));
        }
        var allowed = "Serializable reads need no quorum, and %d of %d were stale. "
                .formatted(stale.size(), serializable.size());
        return stale.stream()
                .max(Comparator.comparingLong(
                        it -> it.known().revision() - it.read().revision()))
                .map(it -> new Counterexample(
                        AnomalyKind.STALE_SERIALIZABLE_READ,
                        allowed + describe(it.known(), it.read()),
                        List.of(it.known().line(), it.read().line())));
    }

    private static String describe(RevisionSpan known, RevisionSpan late) {
        return "An operation completed at revision %d. A request that began after that got revision %d."
                .formatted(known.revision(), late.revision());
    }
}
