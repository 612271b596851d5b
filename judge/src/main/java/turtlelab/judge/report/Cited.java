package turtlelab.judge.report;

import java.util.Comparator;
import java.util.List;
import turtlelab.judge.history.Line;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Verdict;

/**
 * A history line cited by a counterexample.
 */
record Cited(int number, Line line) {

    /**
 * The counterexample's lines in time order.
 */
    static List<Cited> in(Verdict verdict, Exhibit exhibit) {
        return verdict.lines().entrySet().stream()
                .filter(it -> exhibit.lines().contains(it.getKey()))
                .map(it -> new Cited(it.getKey(), it.getValue()))
                .sorted(Comparator.comparingLong(it -> it.line().at()))
                .toList();
    }

    String label() {
        return "line " + number;
    }

    Course.Stretch stretch() {
        return new Course.Stretch(
                label(), line.at(), line instanceof Line.Operation it ? it.until() : line.at());
    }

    @Override
    public String toString() {
        return "%s, %s: %s".formatted(label(), Course.seconds(line.at()), line);
    }
}
