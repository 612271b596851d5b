package turtlelab.judge.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Request;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker of real-time order: an operation that starts after another has completed must follow it in revision order.
 */
final class OrderRule {

    private final List<Span> spans = new ArrayList<>();
    private final List<Span> serializable = new ArrayList<>();

    /**
 * The responses that raised the highest revision seen, by completion time.
 */
    private final List<Span> records = new ArrayList<>();

    private record Span(int line, long from, long to, long revision, boolean wrote) {}

    /**
 * Adds a successful operation.
 */
    void take(Line.Operation operation, int line) {
        var reply = operation.reply();
        var kind = operation.request().verb() == Request.Verb.SERIALIZABLE ? serializable : spans;
        kind.add(
                new Span(line, operation.at(), operation.until(), reply.revision(), reply.wrote()));
    }

    /**
 * Adds a write that has no completion time, since it was never acknowledged.
 */
    void take(WriteRule.Found write) {
        spans.add(
                new Span(
                        write.line(),
                        write.operation().at(),
                        Long.MAX_VALUE,
                        write.revision(),
                        true));
    }

    /**
 * Stale serializable reads are reported as allowed anomalies, not as violations.
 */
    Ruling ruling(Consumer<Exhibit> surprise) {
        spans.sort(Comparator.comparingLong(Span::to));
        for (var span : spans) {
            if (records.isEmpty() || span.revision() > records.getLast().revision()) {
                records.add(span);
            }
        }
        var docket = new Docket(Promise.ORDER);
        for (var span : spans) {
            docket.tried();
            overtaker(span)
                    .ifPresent(it -> docket.broken(sentence(it, span), it.line(), span.line()));
        }
        stalest().ifPresent(surprise);
        return docket.ruling("operations");
    }

    private Optional<Span> overtaker(Span span) {
        int over = Sorted.countUpTo(records, Span::to, span.from() - 1);
        long seen = span.wrote() ? span.revision() - 1 : span.revision();
        return over == 0
                ? Optional.empty()
                : Optional.of(records.get(over - 1)).filter(it -> it.revision() > seen);
    }

    private Optional<Exhibit> stalest() {
        record Stale(Span known, Span read) {}
        var stale =
                serializable.stream()
                        .flatMap(
                                read ->
                                        overtaker(read)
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
                                new Exhibit(
                                        allowed + sentence(it.known(), it.read()),
                                        List.of(it.known().line(), it.read().line())));
    }

    private static String sentence(Span known, Span late) {
        return ("An operation completed at revision %d. A request that began after that got revision %d.")
                .formatted(known.revision(), late.revision());
    }
}
