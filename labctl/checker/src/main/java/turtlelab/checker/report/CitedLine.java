package turtlelab.checker.report;

import java.util.Comparator;
import java.util.List;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.RunTimeline;

/** A history line cited by a counterexample. */
record CitedLine(int number, HistoryLine line) {

    /** The counterexample's lines in time order. */
    static List<CitedLine> in(CheckVerdict verdict, Counterexample example) {
        return verdict.lines().entrySet().stream()
                .filter(it -> example.lines().contains(it.getKey()))
                .map(it -> new CitedLine(it.getKey(), it.getValue()))
                .sorted(Comparator.comparingLong(it -> it.line().at()))
                .toList();
    }

    String label() {
        return "line " + number;
    }

    RunTimeline.Interval interval() {
        long until = switch (line) {
            case HistoryLine.Operation it -> it.until();
            case HistoryLine.Watch it -> it.until();
            default -> line.at();
        };
        return new RunTimeline.Interval(label(), line.at(), until);
    }

    @Override
    public String toString() {
        return "%s, %s: %s".formatted(label(), RunTimeline.seconds(line.at()), line);
    }
}
