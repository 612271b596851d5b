package turtlelab.checker.history;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One response of a watch: events, a progress notification or a cancellation.
 *
 * @param progress the revision of a progress notification, else 0
 * @param compacted the revision of the compaction that canceled the watch, else 0
 */
public record WatchReply(long at, List<ObservedChange> changes, long progress, long compacted) {

    private static final int MAX_SHOWN = 4;

    /** The same response, received at this time. */
    public WatchReply receivedAt(long time) {
        return new WatchReply(time, changes, progress, compacted);
    }

    /** The first few responses, as text. */
    public static String summary(List<WatchReply> replies) {
        var parts = new ArrayList<String>();
        replies.stream().limit(MAX_SHOWN).forEach(it -> parts.add(it.toString()));
        if (replies.size() > MAX_SHOWN) {
            parts.add("%d more responses".formatted(replies.size() - MAX_SHOWN));
        }
        return parts.isEmpty() ? "no response" : String.join("; ", parts);
    }

    @Override
    public String toString() {
        if (changes.isEmpty()) {
            return compacted > 0 ? "compacted at " + compacted : "progress to " + progress;
        }
        return changes.getFirst().revision() == changes.getLast().revision()
                ? changes.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : "events of revisions %d to %d"
                        .formatted(
                                changes.getFirst().revision(), changes.getLast().revision());
    }
}
