package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;

/** A sampler that tells until when the store was still below a revision, to about a second. */
final class RevisionClock {

    /** The operation with the lowest revision among those that began in each second. */
    private final NavigableMap<Long, RevisionSpan> samples = new TreeMap<>();

    private final List<RevisionSpan> increasing = new ArrayList<>();

    void accept(HistoryLine.Operation operation, int line) {
        var request = operation.request();
        if (operation.reply().succeeded() && request.accessesKeys() && request.verb() != OpRequest.Type.SERIALIZABLE) {
            samples.merge(
                    TimeUnit.NANOSECONDS.toSeconds(operation.at()),
                    RevisionSpan.of(operation, operation.reply().revision(), line),
                    (old, next) -> next.revision() < old.revision() ? next : old);
        }
    }

    /** Call it after the last operation. */
    void complete() {
        for (var sample : samples.values()) {
            while (!increasing.isEmpty() && increasing.getLast().revision() >= sample.revision()) {
                increasing.removeLast();
            }
            increasing.add(sample);
        }
    }

    /** The start of the latest sampled operation that completed below this revision. */
    Optional<LeaseLifetime.Evidence> lastBelow(long revision) {
        int count = SortedLists.countUpTo(increasing, RevisionSpan::revision, revision - 1);
        return count == 0
                ? Optional.empty()
                : Optional.of(increasing.get(count - 1)).map(it -> new LeaseLifetime.Evidence(it.from(), it.line()));
    }
}
