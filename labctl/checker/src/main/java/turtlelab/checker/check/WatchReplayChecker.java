package turtlelab.checker.check;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/** A checker that replays each short watch against the complete revision model. */
final class WatchReplayChecker {

    private final ViolationCollector events = new ViolationCollector(Guarantee.REPLAY);
    private final ViolationCollector progress = new ViolationCollector(Guarantee.PROGRESS);
    private final RevisionModel model;
    private final CompactionChecker compactions;

    WatchReplayChecker(RevisionModel model, CompactionChecker compactions) {
        this.model = model;
        this.compactions = compactions;
    }

    void accept(HistoryLine.Watch watch, int line) {
        var replay = new Replay(watch, line);
        for (var reply : watch.replies()) {
            if (reply.compacted() > 0) {
                replay.checkCancellation(reply.compacted());
            } else if (reply.changes().isEmpty()) {
                replay.checkProgress(reply.progress());
            } else if (!replay.checkEvents(reply.changes())) {
                return;
            }
        }
    }

    private final class Replay {
        private final HistoryLine.Watch watch;
        private final int line;

        /** The revision up to which everything was delivered. */
        private long position;

        Replay(HistoryLine.Watch watch, int line) {
            this.watch = watch;
            this.line = line;
            this.position = watch.revision() - 1;
        }

        void checkCancellation(long compacted) {
            events.countCase();
            if (compacted <= position + 1) {
                events.violation(
                        AnomalyKind.WRONG_CANCELLATION,
                        "A compaction at revision %d canceled a watch that needed only revision %d."
                                .formatted(compacted, position + 1),
                        line);
            }
        }

        void checkProgress(long revision) {
            progress.countCase();
            if (revision < position) {
                progress.violation(
                        AnomalyKind.STALE_PROGRESS,
                        "A watch that was past revision %d was notified of progress to %d."
                                .formatted(position, revision),
                        line);
                return;
            }
            var pending = due(revision).findFirst().orElse(null);
            if (pending != null) {
                progress.violation(
                        AnomalyKind.EARLY_PROGRESS,
                        "A watch was notified of progress to revision %d before it learned that %s."
                                .formatted(revision, pending.change),
                        pending.line,
                        line);
            }
        }

        /** Returns whether the following responses can still be checked. */
        boolean checkEvents(List<ObservedChange> changes) {
            long last = position;
            for (var change : changes) {
                if (change.revision() <= position || change.revision() < last) {
                    reportOutOfOrder(change, last);
                    return false;
                }
                last = change.revision();
            }
            var known = changes.stream()
                    .filter(it -> it.revision() <= model.lastRevision())
                    .toList();
            var due = due(last).toList();
            if (!due.stream().map(it -> it.change).toList().equals(known)) {
                reportDifference(due, known);
                return false;
            }
            known.forEach(_ -> events.countCase());
            position = last;
            return true;
        }

        private Stream<RevisionModel.Entry> due(long upTo) {
            return model.between(position, upTo).stream().filter(it -> watch.covers(it.change.key()));
        }

        private void reportOutOfOrder(ObservedChange change, long last) {
            if (change.revision() < watch.revision()) {
                events.violation(
                        AnomalyKind.EVENT_BEFORE_START,
                        "A watch from revision %d reported that %s.".formatted(watch.revision(), change),
                        line);
            } else {
                events.violation(
                        AnomalyKind.EVENT_OUT_OF_ORDER,
                        "A watch that had delivered revision %d reported that %s.".formatted(last, change),
                        line);
            }
        }

        private void reportDifference(List<RevisionModel.Entry> due, List<ObservedChange> got) {
            int same = 0;
            while (same < Math.min(due.size(), got.size())
                    && due.get(same).change.equals(got.get(same))) {
                same++;
            }
            if (same == due.size() || (same < got.size() && !isExpected(got.get(same), due))) {
                events.violation(
                        AnomalyKind.WRONG_EVENT,
                        "A watch reported that %s, which it must not.".formatted(got.get(same)),
                        line);
                return;
            }
            var missed = due.get(same);
            int compaction = compactions.requestLine(missed.revision());
            events.violation(
                    compaction != 0 && missed.revision() == watch.revision()
                            ? AnomalyKind.MISSED_EVENT_AT_COMPACTION
                            : AnomalyKind.MISSED_EVENT,
                    "A watch from revision %d never reported that %s, but delivered later events."
                            .formatted(watch.revision(), missed.change),
                    missed.writerLine == 0 ? missed.line : missed.writerLine,
                    compaction,
                    line);
        }

        private static boolean isExpected(ObservedChange change, List<RevisionModel.Entry> due) {
            return due.stream().anyMatch(it -> it.change.equals(change));
        }
    }

    List<CheckResult> results() {
        return List.of(events.result("events and cancellations"), progress.result("notifications"));
    }
}
