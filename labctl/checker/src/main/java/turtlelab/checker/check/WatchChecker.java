package turtlelab.checker.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/** A checker that compares the members' watches, and fills the revision model with their events. */
final class WatchChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.WATCHES);
    private final Map<String, Watch> watches = new LinkedHashMap<>();
    private final RevisionModel model;
    private int resumed;
    private long requiredRevision;

    private static final class Watch {
        final String member;
        final long bit;
        long revision;
        int line;

        Watch(String member, int number) {
            this.member = member;
            this.bit = 1L << number;
        }
    }

    WatchChecker(RevisionModel model) {
        this.model = model;
    }

    void expect(List<String> members) {
        members.forEach(this::watch);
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

    void accept(HistoryLine.Events events, int line) {
        var watch = watch(events.member());
        for (var change : events.changes()) {
            collector.countCase();
            var entry = model.add(change, line, events.at());
            if (!entry.change.equals(change)) {
                collector.violation(
                        "One watch reported that %s, another that %s."
                                .formatted(entry.change, change),
                        entry.line,
                        line);
            } else if ((entry.deliveredBy & watch.bit) != 0) {
                report(watch, "reported twice that " + change, line);
            } else if (change.revision() < watch.revision) {
                report(
                        watch,
                        "went back from revision %d to %d"
                                .formatted(watch.revision, change.revision()),
                        line);
            } else if (change.revision() == watch.revision && line != watch.line) {
                report(
                        watch,
                        "split revision %d across two responses".formatted(watch.revision),
                        line);
            }
            entry.deliveredBy |= watch.bit;
            watch.revision = Math.max(watch.revision, change.revision());
            watch.line = line;
        }
    }

    private void report(Watch watch, String problem, int line) {
        collector.violation(
                "The watch at %s %s.".formatted(watch.member, problem), watch.line, line);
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
            if (entry.revision() <= requiredRevision) {
                collector.inconclusive(
                        "the watch at " + watch.member + " did not reach the last revision");
            }
        } else if ((entry.deliveredBy & watch.bit) == 0) {
            collector.violation(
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
                    "No watch reported how %s got from version %d to %d."
                            .formatted(change.key(), version, change.version()),
                    before.map(it -> it.line).orElse(0),
                    entry.line);
        }
    }
}
