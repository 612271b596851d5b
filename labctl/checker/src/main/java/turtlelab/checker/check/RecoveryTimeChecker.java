package turtlelab.checker.check;

import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.RunTimeline;

/**
 * A checker that writes resume soon after the last active fault is healed. Only an unsuccessful
 * write sent after the time limit is a violation; a client still waiting for an earlier response is
 * not.
 */
final class RecoveryTimeChecker {

    private static final Attempt NEVER = new Attempt(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    private final Set<Integer> activeFaults = new HashSet<>();
    private final NavigableMap<Long, HealedPeriod> periods = new TreeMap<>();
    private final HostStalls stalls;
    private long limit;

    /** After a step of the user, healing may leave nodes down, so that it promises nothing. */
    private boolean isOperated;

    private String abortReason = "";

    RecoveryTimeChecker(HostStalls stalls) {
        this.stalls = stalls;
    }

    private record Attempt(long at, long until, int line) {
        Attempt orEarlier(Attempt other) {
            return other.at < at ? other : this;
        }
    }

    /** A period without faults. */
    private static final class HealedPeriod {
        final int line;
        long end = Long.MAX_VALUE;
        Attempt write = NEVER;
        Attempt lateFailure = NEVER;

        HealedPeriod(int line) {
            this.line = line;
        }
    }

    /** Operations must be passed after all other lines. */
    void accept(HistoryLine line, int number) {
        switch (line) {
            case HistoryLine.Begin begin -> limit = begin.recovery();
            case HistoryLine.Injected injected -> {
                endPeriod(injected.at());
                activeFaults.add(injected.fault());
            }
            case HistoryLine.Healed healed -> {
                if (activeFaults.remove(healed.fault()) && activeFaults.isEmpty() && !isOperated) {
                    periods.put(healed.at(), new HealedPeriod(number));
                }
            }
            case HistoryLine.StepBegun _, HistoryLine.Observation _, HistoryLine.CommandBegun _ -> {
                endPeriod(line.at());
                isOperated = true;
            }
            case HistoryLine.End end -> abortReason = end.mishap();
            case HistoryLine.Operation operation -> addAttempt(operation, number);
            default -> {}
        }
    }

    private void endPeriod(long at) {
        if (!periods.isEmpty()) {
            var last = periods.lastEntry().getValue();
            last.end = Math.min(last.end, at);
        }
    }

    private void addAttempt(HistoryLine.Operation operation, int line) {
        var since = periods.floorEntry(operation.at());
        if (since == null || operation.at() > since.getValue().end) {
            return;
        }
        var period = since.getValue();
        var attempt = new Attempt(operation.at(), operation.until(), line);
        if (operation.reply().wrote()) {
            period.write = period.write.orEarlier(attempt);
        } else if (!operation.reply().served()
                && !operation.request().writes().isEmpty()
                && attempt.at() - Math.max(since.getKey(), stalls.lastEnd(attempt.until())) > limit
                && attempt.until() <= period.end) {
            period.lateFailure = period.lateFailure.orEarlier(attempt);
        }
    }

    CheckResult result() {
        var collector = new ViolationCollector(Guarantee.RECOVERY);
        collector.inconclusive(abortReason);
        long longest = 0;
        for (var since : periods.entrySet()) {
            var period = since.getValue();
            if (period.lateFailure.at() < period.write.at()) {
                var message = "%s after healing the cluster still accepted no write; the limit is %s (--recovery)."
                        .formatted(
                                RunTimeline.seconds(period.lateFailure.at() - since.getKey()),
                                RunTimeline.seconds(limit));
                collector.violation(
                        AnomalyKind.SLOW_RECOVERY,
                        message,
                        period.line,
                        period.lateFailure.line(),
                        period.write.line());
            } else if (!period.write.equals(NEVER)) {
                collector.countCase();
                longest = Math.max(longest, period.write.until() - since.getKey());
            }
        }
        return collector.result(
                longest == 0 ? "recoveries" : "at most %s, recoveries".formatted(RunTimeline.seconds(longest)));
    }
}
