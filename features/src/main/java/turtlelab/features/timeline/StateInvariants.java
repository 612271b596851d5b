package turtlelab.features.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.timeline.ProcessState;
import turtlelab.labctl.timeline.ProcessState.Period;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

/**
 * Checks of how many of these processes were in one state at a time. A failure is marked in the timeline.
 *
 * @param readUntil the time up to which the timeline has the output of all of them
 */
public record StateInvariants(Timeline timeline, List<String> processes, ProcessState state, Duration readUntil) {
    /** Fails if two were ever in the state together, or if none ever was. */
    public void requireNoOverlap() {
        var periods = findPeriods();
        if (periods.isEmpty()) {
            throw new AssertionError("none of the processes %s ever printed \"%s\", so the invariant was not exercised"
                    .formatted(String.join(", ", processes), state.entered()));
        }
        requireNoOverlap(periods);
    }

    /** Fails unless one and the same process has been in the state since this time, and no other. */
    public void requireExactlyOne(Duration since) {
        var periods = findPeriods();
        var now = timeline.now();
        periods.removeIf(it -> it.endOr(now).compareTo(since) < 0);
        requireNoOverlap(periods);
        if (periods.isEmpty() || periods.getFirst().start().at().compareTo(since) > 0) {
            throw timeline.fail(
                    new Timeline.Violation(since, now, processes, "no process was " + state), " when the step began");
        }
        var end = periods.getFirst().end();
        if (end.isPresent()) {
            var text = "%s did not stay %s".formatted(end.get().lane(), state);
            throw timeline.fail(
                    new Timeline.Violation(end.get().at(), now, processes, text),
                    TimelineText.cite(List.of(end.get())));
        }
    }

    /** The only process that was ever in the state; empty if the state has changed hands. */
    public Optional<String> findOnlyHolder() {
        var holders =
                findPeriods().stream().map(it -> it.start().lane()).distinct().toList();
        return holders.size() == 1 ? Optional.of(holders.getFirst()) : Optional.empty();
    }

    private List<Period> findPeriods() {
        var periods = new ArrayList<Period>();
        for (var process : processes) {
            timeline.showState(process, state);
            periods.addAll(state.periodsIn(timeline.eventsOf(process)));
            timeline.requireComplete(process, Duration.ZERO);
        }
        periods.sort(Comparator.comparing(it -> it.start().at()));
        return periods;
    }

    private void requireNoOverlap(List<Period> periods) {
        var open = new ArrayList<Period>();
        for (var later : periods) {
            open.removeIf(it -> !endsAfter(it, later.start()));
            for (var earlier : open) {
                if (endsAfter(later, earlier.start())) {
                    throw overlapFailure(earlier, later);
                }
            }
            open.add(later);
        }
    }

    /** A period without an end is known to last only until the process's output was last read. */
    private boolean endsAfter(Period period, TimelineEvent event) {
        return period.end().map(event::precedes).orElse(event.at().compareTo(readUntil) <= 0);
    }

    private AssertionError overlapFailure(Period earlier, Period later) {
        var now = timeline.now();
        var endsFirst = later.end().isEmpty() || earlier.endOr(now).compareTo(later.endOr(now)) < 0 ? earlier : later;
        var from = later.start().at();
        var to = endsFirst.endOr(now);
        var lanes = List.of(earlier.start().lane(), later.start().lane());
        var text = "%s were both %s for %s%s"
                .formatted(
                        String.join(" and ", lanes),
                        state,
                        TimelineText.seconds(to.minus(from)),
                        endsFirst.end().isEmpty() ? ", and still are" : "");
        var lines = new ArrayList<>(List.of(earlier.start(), later.start()));
        endsFirst.end().ifPresent(lines::add);
        var details = TimelineText.cite(lines);
        for (var fault : timeline.faults()) {
            if (fault.isUnnoticeableBy(lanes.getFirst()) && fault.overlaps(from, from)) {
                details += "\nNo process can notice `%s` in time: protect its writes with a fencing token."
                        .formatted(fault.words());
            }
        }
        return timeline.fail(new Timeline.Violation(from, to, lanes, text), details);
    }
}
