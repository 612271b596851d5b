package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.RunTimeline.Interval;

/** The steps of a run, with the search for the steps and faults at which something has happened. */
final class StepIndex {
    /** How much later than its beginning a step may be recorded, together with the inexactness of a time slot. */
    private static final long SLACK = TimeUnit.MILLISECONDS.toNanos(200);

    /** A node stops serving before its process ends, and a membership changes before a member lists that. */
    private static final long OBSERVATION_SLACK = TimeUnit.SECONDS.toNanos(1);

    /** The effect of a step may show only after an election timeout or two. */
    private static final long AFTERMATH = TimeUnit.SECONDS.toNanos(3);

    private final Map<Integer, Span> steps = new LinkedHashMap<>();
    private final Map<Integer, Span> faults = new LinkedHashMap<>();
    private final List<Span> observations = new ArrayList<>();

    private record Span(String words, long from, long to, long slack) {
        Span endingAt(long time) {
            return new Span(words, from, time, slack);
        }

        boolean overlaps(long start, long end) {
            return from - slack <= end && to >= start - SLACK;
        }
    }

    void accept(HistoryLine line) {
        switch (line) {
            case HistoryLine.StepBegun it -> steps.put(it.step(), new Span(it.words(), it.at(), Long.MAX_VALUE, SLACK));
            case HistoryLine.StepEnded it -> steps.computeIfPresent(it.step(), (_, span) -> span.endingAt(it.at()));
            case HistoryLine.Injected it ->
                faults.put(it.fault(), new Span("fault " + it.words(), it.at(), Long.MAX_VALUE, SLACK));
            case HistoryLine.Healed it -> faults.computeIfPresent(it.fault(), (_, span) -> span.endingAt(it.at()));
            case HistoryLine.Observation it ->
                observations.add(new Span(it.words(), it.at(), it.until(), OBSERVATION_SLACK));
            default -> {}
        }
    }

    /** The steps and observations in their order, in a run of this length. */
    List<Interval> listSteps(long length) {
        return Stream.concat(steps.values().stream(), observations.stream())
                .sorted(Comparator.comparingLong(Span::from))
                .map(it -> new Interval(it.words(), it.from(), Math.max(it.from(), Math.min(it.to(), length))))
                .toList();
    }

    /** What was under way in this interval; if nothing was, then what had ended just before it. */
    List<String> findCauses(long from, long to) {
        var all = Stream.of(steps.values(), faults.values(), observations)
                .flatMap(Collection::stream)
                .sorted(Comparator.comparingLong(Span::from))
                .toList();
        var during = all.stream()
                .filter(it -> it.overlaps(from, to))
                .map(Span::words)
                .distinct()
                .toList();
        if (!during.isEmpty()) {
            return during;
        }
        return all.stream()
                .filter(it -> it.overlaps(from - AFTERMATH, from))
                .max(Comparator.comparingLong(Span::to))
                .map(Span::words)
                .stream()
                .toList();
    }
}
