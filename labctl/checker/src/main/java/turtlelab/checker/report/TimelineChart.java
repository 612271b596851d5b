package turtlelab.checker.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.RunTimeline;
import turtlelab.checker.result.RunTimeline.Interval;

/** A chart of lanes on one time axis, independent of the output format. */
record TimelineChart(long from, long to, List<Lane> lanes) {

    enum Style {
        WRITES,
        LEADER,
        FAULT,
        EXHIBIT
    }

    record Lane(String label, Style style, List<Interval> intervals) {}

    /** The whole run, with a mark for each reported violation. */
    static TimelineChart of(CheckVerdict verdict) {
        var timeline = verdict.timeline();
        var lanes = new ArrayList<>(List.of(new Lane("writes", Style.WRITES, timeline.writing())));
        lanes.addAll(leadersAndFaults(timeline, 0, timeline.length()));
        var marks =
                verdict.results().stream()
                        .flatMap(it -> it.violations().stream())
                        .flatMap(it -> CitedLine.in(verdict, it).stream())
                        .map(CitedLine::interval)
                        .toList();
        if (!marks.isEmpty()) {
            lanes.add(new Lane("violations", Style.EXHIBIT, marks));
        }
        return new TimelineChart(0, timeline.length(), lanes);
    }

    /** The period around these lines, with its leaders and faults. */
    static TimelineChart around(List<CitedLine> lines, RunTimeline timeline) {
        long from = lines.stream().mapToLong(it -> it.interval().from()).min().orElse(0);
        long to = lines.stream().mapToLong(it -> it.interval().to()).max().orElse(0);
        long margin = Math.max(1_000_000, (to - from) / 10);
        var lanes = new ArrayList<>(leadersAndFaults(timeline, from - margin, to + margin));
        lines.forEach(it -> lanes.add(new Lane(it.label(), Style.EXHIBIT, List.of(it.interval()))));
        return new TimelineChart(Math.max(0, from - margin), to + margin, lanes);
    }

    private static List<Lane> leadersAndFaults(RunTimeline timeline, long from, long to) {
        var lanes = new ArrayList<Lane>();
        new TreeMap<>(byName(timeline.leaders(), from, to))
                .forEach(
                        (name, terms) -> lanes.add(new Lane(name + " leads", Style.LEADER, terms)));
        byName(timeline.faults(), from, to)
                .forEach((name, times) -> lanes.add(new Lane(name, Style.FAULT, times)));
        return lanes;
    }

    private static Map<String, List<Interval>> byName(List<Interval> all, long from, long to) {
        return all.stream()
                .filter(it -> it.to() >= from && it.from() <= to)
                .collect(
                        Collectors.groupingBy(
                                Interval::name, LinkedHashMap::new, Collectors.toList()));
    }

    /** The position of a time on the axis, from 0 to 1. */
    double position(long at) {
        return Math.clamp((at - from) / (double) Math.max(1, to - from), 0, 1);
    }
}
