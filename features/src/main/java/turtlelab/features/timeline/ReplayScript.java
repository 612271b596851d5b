package turtlelab.features.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import turtlelab.common.text.GoDuration;
import turtlelab.labctl.timeline.FaultSpan;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;

/** A writer of a timeline's faults as a script. Its times count from the start of the step that had the first fault. */
public final class ReplayScript {
    /** The shortest duration that a fault may have. */
    private static final long MIN_MILLIS = 100;

    private ReplayScript() {}

    /** The script of the faults up to this time; empty if there was none. */
    public static Optional<String> of(Timeline timeline, Duration end, long seed) {
        var faults =
                timeline.faults().stream().filter(it -> !it.script().isEmpty()).toList();
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        var origin = Duration.ZERO;
        for (var event : timeline.events()) {
            if (event.kind() == TimelineEvent.Kind.STEP
                    && event.at().compareTo(faults.getFirst().from()) <= 0) {
                origin = event.at();
            }
        }
        var lines = new ArrayList<String>();
        lines.add("about: The %sfaults of a scenario that failed with seed %d."
                .formatted(timeline.hasAllFaults() ? "" : "last ", seed));
        lines.add("clock: real");
        for (var fault : faults) {
            long length = Math.max(
                    MIN_MILLIS, fault.to().orElse(end).minus(fault.from()).toMillis());
            lines.add("at %s: %s%s%s"
                    .formatted(
                            time(fault.from().minus(origin).toMillis()),
                            fault.script(),
                            fault.isInstant() || fault.effect() == FaultSpan.Effect.SELF_ENDING
                                    ? ""
                                    : ", for " + time(length),
                            fault.words().equals(fault.script()) ? "" : " # " + fault.words()));
        }
        return Optional.of(String.join("\n", lines) + "\n");
    }

    private static String time(long millis) {
        return GoDuration.text(Duration.ofMillis(Math.max(0, millis)));
    }
}
