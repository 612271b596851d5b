package turtlelab.checker.check;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/** A checker that compares the members' watches, and fills the revision model with their events. */
final class WatchChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.WATCHES);
    private final Map<String, Watch> watches = new LinkedHashMap<>();
    private final Set<String> departed = new HashSet<>();
    private final RevisionModel model;
    private int resumed;
    private @Nullable Divergence divergence;
    private long requiredRevision;

    /** Two different reports of one revision. */
    private record Divergence(RevisionModel.Entry one, RevisionModel.Entry other) {}

    private static final class Watch {
        /** The ranges of revisions that were compacted before the watch got to them. */
        final NavigableMap<Long, Long> skipped = new TreeMap<>();

        final String member;
        final long bit;
        long revision;
        int line;

        Watch(String member, int number) {
            this.member = member;
            this.bit = 1L << number;
        }

        boolean hasSkipped(long other) {
            var range = skipped.floorEntry(other);
            return range != null && other < range.getValue();
        }
    }

    WatchChecker(RevisionModel model) {
        this.model = model;
    }

    void expect(List<String> members) {
        members.forEach(this::watch);
    }

    /** Lets the watches of members that have left the cluster end early. */
    void excuse(Set<String> members) {
        departed.addAll(members);
    }

    void resumed() {
        resumed++;
    }

    /** Sets the revision that watches must reach; leases keep expiring while watches are closed. */
    void expectRevision(long revision) {
        requiredRevision = Math.max(requiredRevision, revision);
    }

    private Watch watch(String member) {
        return watches.computeIfAbsent(member, _ -> new Watch(member, watches.size()));
    }

    void accept(HistoryLine.Skipped skipped, int line) {
        var watch = watch(skipped.member());
        if (skipped.compacted() <= skipped.revision()) {
            collector.violation(
                    AnomalyKind.WRONG_CANCELLATION,
                    "The watch at %s was canceled, though its revision was not compacted.".formatted(watch.member),
                    line);
        }
        watch.skipped.merge(skipped.revision(), skipped.compacted(), Math::max);
    }

    void accept(HistoryLine.Events events, int line) {
        var watch = watch(events.member());
        for (var change : events.changes()) {
            collector.countCase();
            var entry = model.add(change, line, events.at());
            if (entry.change.equals(change)) {
                checkOrder(watch, entry, line);
                if (events.at() < entry.observedAt) {
                    entry.observedAt = events.at();
                    entry.line = line;
                }
            } else {
                diverge(entry, new RevisionModel.Entry(change, line, events.at()));
            }
            entry.deliveredBy |= watch.bit;
            watch.revision = Math.max(watch.revision, change.revision());
            watch.line = line;
        }
    }

    private void checkOrder(Watch watch, RevisionModel.Entry entry, int line) {
        String problem;
        if ((entry.deliveredBy & watch.bit) != 0) {
            problem = "reported twice that " + entry.change;
        } else if (entry.revision() < watch.revision) {
            problem = "went back from revision %d to %d".formatted(watch.revision, entry.revision());
        } else if (entry.revision() == watch.revision && line != watch.line) {
            problem = "split revision %d across two responses".formatted(watch.revision);
        } else {
            return;
        }
        collector.violation(
                AnomalyKind.EVENT_OUT_OF_ORDER,
                "The watch at %s %s.".formatted(watch.member, problem),
                watch.line,
                line);
    }

    private void diverge(RevisionModel.Entry one, RevisionModel.Entry other) {
        if (divergence == null || one.revision() < divergence.one().revision()) {
            divergence = new Divergence(one, other);
        }
    }

    /** Ends the model where the members diverge, if they do. Call it after the last event. */
    void completeModel() {
        var entries = model.entries();
        for (int i = 1; i < entries.size(); i++) {
            var one = entries.get(i - 1);
            var other = entries.get(i);
            if (one.revision() == other.revision() && (one.deliveredBy & other.deliveredBy) == 0) {
                diverge(one, other);
            }
        }
        if (divergence != null) {
            var one = divergence.one();
            var other = divergence.other();
            collector.violation(
                    AnomalyKind.DIVERGING_MEMBERS,
                    "The members diverge. One watch reported that %s, another that %s."
                            .formatted(one.change, other.change),
                    one.line,
                    other.line);
            model.endAtDivergence(one, other);
        }
    }

    CheckResult result() {
        for (var entry : model.entries()) {
            watches.values().forEach(watch -> checkDelivered(watch, entry));
            checkVersion(entry);
        }
        return collector.result("resumed: %d, events".formatted(resumed));
    }

    private void checkDelivered(Watch watch, RevisionModel.Entry entry) {
        if (entry.revision() > watch.revision) {
            if (entry.revision() <= requiredRevision && !departed.contains(watch.member)) {
                collector.inconclusive("the watch at " + watch.member + " did not reach the last revision");
            }
        } else if ((entry.deliveredBy & watch.bit) == 0 && !watch.hasSkipped(entry.revision())) {
            collector.violation(
                    AnomalyKind.MISSED_EVENT,
                    "The watch at %s never reported that %s, but delivered later events."
                            .formatted(watch.member, entry.change),
                    entry.line);
        }
    }

    /** Detects events that all watches missed. */
    private void checkVersion(RevisionModel.Entry entry) {
        var change = entry.change;
        var before = model.last(change.key(), change.revision() - 1);
        long version = before.map(it -> it.change.version()).orElse(0L);
        if (change.deletes() ? version == 0 : change.version() != version + 1) {
            collector.violation(
                    AnomalyKind.MISSED_EVENT,
                    "No watch reported how %s got from version %d to %d."
                            .formatted(change.key(), version, change.version()),
                    before.map(it -> it.line).orElse(0),
                    entry.line);
        }
    }
}
