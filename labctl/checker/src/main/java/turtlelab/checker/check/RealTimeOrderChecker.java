package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;

/**
 * A checker of real-time order: an operation that starts after another has completed must follow it
 * in revision order.
 */
final class RealTimeOrderChecker {

    private final List<Span> spans = new ArrayList<>();
    private final List<Span> serializable = new ArrayList<>();

    /** The responses that raised the highest revision seen, by completion time. */
    private final List<Span> highWater = new ArrayList<>();

    private record Span(int line, long from, long to, long revision, boolean wrote) {}

    /** Adds a successful operation. */
    void accept(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        var kind = operation.request().verb() == OpRequest.Type.SERIALIZABLE ? serializable : spans;
        kind.add(
                new Span(line, operation.at(), operation.until(), reply.revision(), reply.wrote()));
    }

    /** Adds a write that has no completion time, since it was never acknowledged. */
    void accept(DurabilityChecker.AppliedWrite write) {
        spans.add(
                new Span(
                        write.line(),
                        write.operation().at(),
                        Long.MAX_VALUE,
                        write.revision(),
                        true));
    }

    /** Stale serializable reads are reported as allowed anomalies, not as violations. */
    CheckResult result(Consumer<Counterexample> onAllowed) {
        spans.sort(Comparator.comparingLong(Span::to));
        for (var span : spans) {
            if (highWater.isEmpty() || span.revision() > highWater.getLast().revision()) {
                highWater.add(span);
            }
        }
        var collector = new ViolationCollector(Guarantee.ORDER);
        for (var span : spans) {
            collector.countCase();
            conflict(span)
                    .ifPresent(
                            it -> collector.violation(describe(it, span), it.line(), span.line()));
        }
        stalest().ifPresent(onAllowed);
        return collector.result("operations");
    }

    private Optional<Span> conflict(Span span) {
        int completed = SortedLists.countUpTo(highWater, Span::to, span.from() - 1);
        long seen = span.wrote() ? span.revision() - 1 : span.revision();
        return completed == 0
                ? Optional.empty()
                : Optional.of(highWater.get(completed - 1)).filter(it -> it.revision() > seen);
    }

    private Optional<Counterexample> stalest() {
        record Stale(Span known, Span read) {}
        var stale =
                serializable.stream()
                        .flatMap(
                                read ->
                                        conflict(read)
                                                .map(known -> new Stale(known, read))
                                                .stream())
                        .toList();
        var allowed =
                "Serializable reads need no quorum, and %d of %d were stale. "
                        .formatted(stale.size(), serializable.size());
        return stale.stream()
                .max(Comparator.comparingLong(it -> it.known().revision() - it.read().revision()))
                .map(
                        it ->
                                new Counterexample(
                                        allowed + describe(it.known(), it.read()),
                                        List.of(it.known().line(), it.read().line())));
    }

    private static String describe(Span known, Span late) {
        return ("An operation completed at revision %d. A request that began after that got"
                        + " revision %d.")
                .formatted(known.revision(), late.revision());
    }
}
