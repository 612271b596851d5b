package turtlelab.judge.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Course.Stretch;
import turtlelab.judge.verdict.Verdict;

/**
 * A chart of lanes on one time axis, independent of the output format.
 */
record Chart(long from, long to, List<Lane> lanes) {

    enum Ink {
        WRITES,
        LEADER,
        FAULT,
        EXHIBIT
    }

    record Lane(String label, Ink ink, List<Stretch> stretches) {}

    /**
 * The whole run, with a mark for each reported violation.
 */
    static Chart of(Verdict verdict) {
        var course = verdict.course();
        var lanes = new ArrayList<>(List.of(new Lane("writes", Ink.WRITES, course.writing())));
        lanes.addAll(weather(course, 0, course.length()));
        var marks =
                verdict.rulings().stream()
                        .flatMap(it -> it.breaches().stream())
                        .flatMap(it -> Cited.in(verdict, it).stream())
                        .map(Cited::stretch)
                        .toList();
        if (!marks.isEmpty()) {
            lanes.add(new Lane("violations", Ink.EXHIBIT, marks));
        }
        return new Chart(0, course.length(), lanes);
    }

    /**
 * The period around these lines, with its leaders and faults.
 */
    static Chart around(List<Cited> lines, Course course) {
        long from = lines.stream().mapToLong(it -> it.stretch().from()).min().orElse(0);
        long to = lines.stream().mapToLong(it -> it.stretch().to()).max().orElse(0);
        long margin = Math.max(1_000_000, (to - from) / 10);
        var lanes = new ArrayList<>(weather(course, from - margin, to + margin));
        lines.forEach(it -> lanes.add(new Lane(it.label(), Ink.EXHIBIT, List.of(it.stretch()))));
        return new Chart(Math.max(0, from - margin), to + margin, lanes);
    }

    private static List<Lane> weather(Course course, long from, long to) {
        var lanes = new ArrayList<Lane>();
        new TreeMap<>(byName(course.leaders(), from, to))
                .forEach(
                        (name, reigns) -> lanes.add(new Lane(name + " leads", Ink.LEADER, reigns)));
        byName(course.faults(), from, to)
                .forEach((name, times) -> lanes.add(new Lane(name, Ink.FAULT, times)));
        return lanes;
    }

    private static Map<String, List<Stretch>> byName(List<Stretch> all, long from, long to) {
        return all.stream()
                .filter(it -> it.to() >= from && it.from() <= to)
                .collect(
                        Collectors.groupingBy(
                                Stretch::name, LinkedHashMap::new, Collectors.toList()));
    }

    /**
 * The position of a time on the axis, from 0 to 1.
 */
    double place(long at) {
        return Math.clamp((at - from) / (double) Math.max(1, to - from), 0, 1);
    }
}
