package turtlelab.checker.check;

import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/** A checker that no node crashed. Only the nodes of a lab are monitored, from format 2 on. */
final class CrashChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.CRASHES);

    void expect(HistoryLine.Begin begin) {
        if (begin.format() > 1 && !begin.external()) {
            begin.members().forEach(_ -> collector.countCase());
        }
    }

    void accept(HistoryLine.Crash crash, int line) {
        collector.violation(
                AnomalyKind.CRASH,
                "%s panicked, or exited although nothing had stopped it.".formatted(crash.member()),
                line);
    }

    CheckResult result() {
        return collector.result("nodes");
    }
}
