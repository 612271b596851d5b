package turtlelab.judge.rule;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.judge.history.Line;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that compares the members' watches, and fills the revision model with their events.
 */
final class WatchRule {

    private final Docket docket = new Docket(Promise.WATCHES);
    private final Map<String, Watch> watches = new LinkedHashMap<>();
    private final Ledger ledger;
    private int resumed;
    private long lastAnswer;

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

    WatchRule(Ledger ledger) {
        this.ledger = ledger;
    }

    void expect(List<String> members) {
        members.forEach(this::watch);
    }

    void resumed() {
        resumed++;
    }

    /**
 * Sets the revision that watches must reach; leases keep expiring while watches are closed.
 */
    void answered(long revision) {
        lastAnswer = Math.max(lastAnswer, revision);
    }

    private Watch watch(String member) {
        return watches.computeIfAbsent(member, _ -> new Watch(member, watches.size()));
    }

    void take(Line.Events events, int line) {
        var watch = watch(events.member());
        for (var change : events.changes()) {
            docket.tried();
            var entry = ledger.enter(change, line, events.at());
            if (!entry.change.equals(change)) {
                docket.broken(
                        "One watch reported that %s, another that %s.".formatted(entry.change, change),
                        entry.line,
                        line);
            } else if ((entry.tellers & watch.bit) != 0) {
                blame(watch, "reported twice that " + change, line);
            } else if (change.revision() < watch.revision) {
                blame(
                        watch,
                        "went back from revision %d to %d"
                                .formatted(watch.revision, change.revision()),
                        line);
            } else if (change.revision() == watch.revision && line != watch.line) {
                blame(watch, "split revision %d across two responses".formatted(watch.revision), line);
            }
            entry.tellers |= watch.bit;
            watch.revision = Math.max(watch.revision, change.revision());
            watch.line = line;
        }
    }

    private void blame(Watch watch, String deed, int line) {
        docket.broken("The watch at %s %s.".formatted(watch.member, deed), watch.line, line);
    }

    Ruling ruling() {
        for (var entry : ledger.entries()) {
            watches.values().forEach(watch -> checkTold(watch, entry));
            checkVersion(entry);
        }
        return docket.ruling("resumed: %d, events".formatted(resumed));
    }

    private void checkTold(Watch watch, Ledger.Entry entry) {
        if (entry.revision() > watch.revision) {
            if (entry.revision() <= lastAnswer) {
                docket.doubted("the watch at " + watch.member + " did not reach the last revision");
            }
        } else if ((entry.tellers & watch.bit) == 0) {
            docket.broken(
                    "The watch at %s never reported that %s, but delivered later events."
                            .formatted(watch.member, entry.change),
                    entry.line);
        }
    }

    /**
 * Detects events that all watches missed.
 */
    private void checkVersion(Ledger.Entry entry) {
        var change = entry.change;
        var before = ledger.last(change.key(), change.revision() - 1);
        long version = before.map(it -> it.change.version()).orElse(0L);
        if (change.deletes() ? version == 0 : change.version() != version + 1) {
            docket.broken(
                    "No watch reported how %s got from version %d to %d."
                            .formatted(change.key(), version, change.version()),
                    before.map(it -> it.line).orElse(0),
                    entry.line);
        }
    }
}
