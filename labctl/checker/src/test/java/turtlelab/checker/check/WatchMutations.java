package turtlelab.checker.check;

import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.checker.fixture.HistoryEditor;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.HistoryLine.Events;
import turtlelab.checker.history.HistoryLine.Watch;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.WatchReply;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** Illegal changes to the watches of a valid history. */
final class WatchMutations {
    private WatchMutations() {}

    static List<HistoryMutation> ofMemberWatches() {
        return List.of(
                new HistoryMutation(
                        "a member's watch drops a response",
                        Guarantee.WATCHES,
                        AnomalyKind.MISSED_EVENT,
                        h -> h.lines.remove(events(h))),
                new HistoryMutation(
                        "a member's watch repeats a response",
                        Guarantee.WATCHES,
                        AnomalyKind.EVENT_OUT_OF_ORDER,
                        h -> {
                            var events = events(h);
                            h.lines.add(h.lines.indexOf(events), events);
                        }),
                new HistoryMutation(
                        "a member applies another write",
                        Guarantee.WATCHES,
                        AnomalyKind.DIVERGING_MEMBERS,
                        h -> {
                            var it = events(h);
                            var other =
                                    new ObservedChange(
                                            it.changes().getFirst().revision(), "other", "x", 1, 0);
                            h.replace(it, new Events(it.member(), it.at(), List.of(other)));
                        }),
                new HistoryMutation(
                        "a member's watch is canceled for nothing",
                        Guarantee.WATCHES,
                        AnomalyKind.WRONG_CANCELLATION,
                        h -> {
                            var it = events(h);
                            long revision = it.changes().getFirst().revision();
                            h.lines.add(
                                    new HistoryLine.Skipped(
                                            it.member(), it.at(), revision, revision));
                        }));
    }

    static List<HistoryMutation> ofShortWatches() {
        return List.of(
                ofReplies(
                        "the delete at a compaction is lost",
                        AnomalyKind.MISSED_EVENT_AT_COMPACTION,
                        it -> it.removeFirst()),
                ofReplies("a later event is lost", AnomalyKind.MISSED_EVENT, it -> it.remove(1)),
                ofReplies(
                        "an event is repeated",
                        AnomalyKind.EVENT_OUT_OF_ORDER,
                        it -> it.add(2, it.get(1))),
                ofReplies(
                        "an event precedes the start",
                        AnomalyKind.EVENT_BEFORE_START,
                        it -> it.addFirst(madeUp(it.getFirst(), -1))),
                ofReplies(
                        "an event is made up",
                        AnomalyKind.WRONG_EVENT,
                        it -> it.set(1, madeUp(it.get(1), 0))),
                ofReplies(
                        "a watch from the compacted revision is canceled",
                        AnomalyKind.WRONG_CANCELLATION,
                        it ->
                                it.addFirst(
                                        new WatchReply(
                                                it.getFirst().at(),
                                                List.of(),
                                                0,
                                                revision(it.getFirst())))),
                new HistoryMutation(
                        "progress overtakes an event",
                        Guarantee.PROGRESS,
                        AnomalyKind.EARLY_PROGRESS,
                        h ->
                                h.replies(
                                        watch(h),
                                        it -> Collections.swap(it, it.size() - 1, it.size() - 2))),
                new HistoryMutation(
                        "progress goes back",
                        Guarantee.PROGRESS,
                        AnomalyKind.STALE_PROGRESS,
                        h ->
                                h.replies(
                                        watch(h),
                                        it ->
                                                it.add(
                                                        new WatchReply(
                                                                it.getLast().at(),
                                                                List.of(),
                                                                revision(it.get(1)),
                                                                0)))));
    }

    private static HistoryMutation ofReplies(
            String name, AnomalyKind kind, Consumer<List<WatchReply>> edit) {
        return new HistoryMutation(name, Guarantee.REPLAY, kind, h -> h.replies(watch(h), edit));
    }

    private static WatchReply madeUp(WatchReply near, long offset) {
        var change = new ObservedChange(revision(near) + offset, "watched/x", "x", 1, 0);
        return new WatchReply(near.at(), List.of(change), 0, 0);
    }

    private static long revision(WatchReply reply) {
        return reply.changes().getFirst().revision();
    }

    private static Watch watch(HistoryEditor history) {
        return history.any(Watch.class, it -> it.replies().size() > 1);
    }

    private static Events events(HistoryEditor history) {
        return history.any(Events.class, it -> !it.changes().getFirst().key().equals("end"));
    }
}
