package turtlelab.checker.check;

import java.util.Collections;
import java.util.List;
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

    @Violates(guarantee = Guarantee.WATCHES, kind = AnomalyKind.MISSED_EVENT)
    static void aMembersWatchDropsAResponse(HistoryEditor history) {
        history.lines.remove(events(history));
    }

    @Violates(guarantee = Guarantee.WATCHES, kind = AnomalyKind.EVENT_OUT_OF_ORDER)
    static void aMembersWatchRepeatsAResponse(HistoryEditor history) {
        var events = events(history);
        history.lines.add(history.lines.indexOf(events), events);
    }

    @Violates(guarantee = Guarantee.WATCHES, kind = AnomalyKind.DIVERGING_MEMBERS)
    static void aMemberAppliesAnotherWrite(HistoryEditor history) {
        var it = events(history);
        var other = new ObservedChange(it.changes().getFirst().revision(), "other", "x", 1, 0);
        history.replace(it, new Events(it.member(), it.at(), List.of(other)));
    }

    @Violates(guarantee = Guarantee.WATCHES, kind = AnomalyKind.WRONG_CANCELLATION)
    static void aMembersWatchIsCanceledForNothing(HistoryEditor history) {
        var it = events(history);
        long revision = it.changes().getFirst().revision();
        history.lines.add(new HistoryLine.Skipped(it.member(), it.at(), revision, revision));
    }

    @Violates(guarantee = Guarantee.REPLAY, kind = AnomalyKind.MISSED_EVENT_AT_COMPACTION)
    static void theDeleteAtACompactionIsLost(HistoryEditor history) {
        history.replies(watch(history), it -> it.removeFirst());
    }

    @Violates(guarantee = Guarantee.REPLAY, kind = AnomalyKind.MISSED_EVENT)
    static void aLaterEventIsLost(HistoryEditor history) {
        history.replies(watch(history), it -> it.remove(1));
    }

    @Violates(guarantee = Guarantee.REPLAY, kind = AnomalyKind.EVENT_OUT_OF_ORDER)
    static void anEventIsRepeated(HistoryEditor history) {
        history.replies(watch(history), it -> it.add(2, it.get(1)));
    }

    @Violates(guarantee = Guarantee.REPLAY, kind = AnomalyKind.EVENT_BEFORE_START)
    static void anEventPrecedesTheStart(HistoryEditor history) {
        history.replies(watch(history), it -> it.addFirst(madeUp(it.getFirst(), -1)));
    }

    @Violates(guarantee = Guarantee.REPLAY, kind = AnomalyKind.WRONG_EVENT)
    static void anEventIsMadeUp(HistoryEditor history) {
        history.replies(watch(history), it -> it.set(1, madeUp(it.get(1), 0)));
    }

    @Violates(guarantee = Guarantee.REPLAY, kind = AnomalyKind.WRONG_CANCELLATION)
    static void aWatchFromTheCompactedRevisionIsCanceled(HistoryEditor history) {
        history.replies(
                watch(history),
                it -> it.addFirst(new WatchReply(it.getFirst().at(), List.of(), 0, revision(it.getFirst()))));
    }

    @Violates(guarantee = Guarantee.PROGRESS, kind = AnomalyKind.EARLY_PROGRESS)
    static void progressOvertakesAnEvent(HistoryEditor history) {
        history.replies(watch(history), it -> Collections.swap(it, it.size() - 1, it.size() - 2));
    }

    @Violates(guarantee = Guarantee.PROGRESS, kind = AnomalyKind.STALE_PROGRESS)
    static void progressGoesBack(HistoryEditor history) {
        history.replies(
                watch(history), it -> it.add(new WatchReply(it.getLast().at(), List.of(), revision(it.get(1)), 0)));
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
