package turtlelab.checker.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.RunTimeline;
import turtlelab.checker.result.RunTimeline.Interval;
import turtlelab.checker.result.RunTimeline.Sample;

/** A chart of lanes on one time axis, independent of the output format. */
record TimelineChart(long from, long to, List<Lane> lanes) {

    enum Style {
        WRITES,
        LEADER,
        FAULT,
        EXHIBIT,
        LATENCY,
        ERRORS
    }

    /** An interval with a height from 0 to 1. */
    record Bar(Interval interval, double height) {}

    record Lane(String label, Style style, List<Bar> bars) {
        static Lane of(String label, Style style, List<Interval> intervals) {
            return new Lane(
                    label, style, intervals.stream().map(it -> new Bar(it, 1)).toList());
        }
    }

    /** The whole run, with a mark for each reported violation. */
    static TimelineChart of(CheckVerdict verdict) {
        var timeline = verdict.timeline();
        var lanes = new ArrayList<>(List.of(Lane.of("writes", Style.WRITES, timeline.writing())));
        lanes.addAll(measurements(timeline.samples()));
        lanes.addAll(leadersAndFaults(timeline, 0, timeline.length()));
        var marks = verdict.results().stream()
                .flatMap(it -> it.violations().stream())
                .flatMap(it -> CitedLine.in(verdict, it).stream())
                .map(CitedLine::interval)
                .toList();
        if (!marks.isEmpty()) {
            lanes.add(Lane.of("violations", Style.EXHIBIT, marks));
        }
        return new TimelineChart(0, timeline.length(), lanes);
    }

    private static List<Lane> measurements(List<Sample> samples) {
        DoubleFunction<String> millis = it -> String.format(Locale.ROOT, "%.1f ms", it / 1e6);
        DoubleFunction<String> percent = it -> String.format(Locale.ROOT, "%.0f%%", Math.ceil(100 * it));
        return Stream.of(
                        scaled("p50", Style.LATENCY, values(samples, it -> (double) it.median(), millis)),
                        scaled("p99", Style.LATENCY, values(samples, it -> (double) it.p99(), millis)),
                        scaled("errors", Style.ERRORS, values(samples, Sample::errorRate, percent)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<Bar> values(
            List<Sample> samples, ToDoubleFunction<Sample> measure, DoubleFunction<String> format) {
        var bars = new ArrayList<Bar>();
        for (var sample : samples) {
            double value = measure.applyAsDouble(sample);
            if (value > 0) {
                bars.add(new Bar(new Interval(format.apply(value), sample.from(), sample.to()), value));
            }
        }
        return bars;
    }

    /** A lane that its highest bar fills; empty without bars. */
    private static Optional<Lane> scaled(String name, Style style, List<Bar> bars) {
        return bars.stream()
                .max(Comparator.comparingDouble(Bar::height))
                .map(top -> new Lane(
                        "%s, max %s".formatted(name, top.interval().name()),
                        style,
                        bars.stream()
                                .map(it -> new Bar(it.interval(), it.height() / top.height()))
                                .toList()));
    }

    /** The period around these lines, with its leaders and faults. */
    static TimelineChart around(List<CitedLine> lines, RunTimeline timeline) {
        long from = lines.stream().mapToLong(it -> it.interval().from()).min().orElse(0);
        long to = lines.stream().mapToLong(it -> it.interval().to()).max().orElse(0);
        long margin = Math.max(1_000_000, (to - from) / 10);
        var lanes = new ArrayList<>(leadersAndFaults(timeline, from - margin, to + margin));
        lines.forEach(it -> lanes.add(Lane.of(it.label(), Style.EXHIBIT, List.of(it.interval()))));
        return new TimelineChart(Math.max(0, from - margin), to + margin, lanes);
    }

    private static List<Lane> leadersAndFaults(RunTimeline timeline, long from, long to) {
        var lanes = new ArrayList<Lane>();
        new TreeMap<>(byName(timeline.leaders(), from, to))
                .forEach((name, terms) -> lanes.add(Lane.of(name + " leads", Style.LEADER, terms)));
        byName(timeline.faults(), from, to).forEach((name, times) -> lanes.add(Lane.of(name, Style.FAULT, times)));
        byName(timeline.steps(), from, to).forEach((name, times) -> lanes.add(Lane.of(name, Style.FAULT, times)));
        return lanes;
    }

    private static Map<String, List<Interval>> byName(List<Interval> all, long from, long to) {
        return all.stream()
                .filter(it -> it.to() >= from && it.from() <= to)
                .collect(Collectors.groupingBy(Interval::name, LinkedHashMap::new, Collectors.toList()));
    }

    /** The position of a time on the axis, from 0 to 1. */
    double position(long at) {
        return Math.clamp((at - from) / (double) Math.max(1, to - from), 0, 1);
    }
}
