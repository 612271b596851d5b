package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The highest revision that any client knew, as a function of time. */
final class HighWaterMark {

    private final List<RevisionSpan> raises = new ArrayList<>();

    /** Sorts the spans by their end. */
    HighWaterMark(List<RevisionSpan> spans) {
        spans.sort(Comparator.comparingLong(RevisionSpan::to));
        for (var span : spans) {
            if (raises.isEmpty() || span.revision() > raises.getLast().revision()) {
                raises.add(span);
            }
        }
    }

    /** A span that ended before this time with a higher revision than this one. */
    Optional<RevisionSpan> above(long revision, long time) {
        int completed = SortedLists.countUpTo(raises, RevisionSpan::to, time - 1);
        return completed == 0
                ? Optional.empty()
                : Optional.of(raises.get(completed - 1)).filter(it -> it.revision() > revision);
    }
}
