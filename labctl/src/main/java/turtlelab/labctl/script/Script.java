package turtlelab.labctl.script;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.judge.load.Workload;
import turtlelab.labctl.fault.Means;
import turtlelab.labctl.fault.kind.Wish;

/**
 * A schedule of faults.
 * @param about what it demonstrates
 * @param workloads those that a check needs to observe it; empty for the defaults
 */
public record Script(String name, String about, Set<Workload> workloads, List<Step> steps) {

    public static final Script NONE = new Script("none", "", Set.of(), List.of());

    private static final Duration OPEN_END = Duration.ofSeconds(10);

    public Script {
        steps = steps.stream().sorted(Comparator.comparing(Step::at)).toList();
    }

    /**
 * One line of a script.
 * @param place its source location, for messages
 * @param wish the fault to inject; empty heals all of the script's faults
 */
    public record Step(String place, Duration at, Optional<Wish> wish) {

        Duration end() {
            return at.plus(wish.flatMap(Wish::length).orElse(Duration.ZERO));
        }
    }

    /**
 * The time until the last fault is over; an open-ended fault gets some time to take effect.
 */
    public Duration length() {
        var open =
                steps.reversed().stream()
                        .takeWhile(it -> it.wish().isPresent())
                        .filter(it -> it.end().equals(it.at()))
                        .map(it -> it.at().plus(OPEN_END));
        return Stream.concat(steps.stream().map(Step::end), open)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /**
 * Throws a {@link LabFailure} with the location of the first step that this lab cannot run.
 */
    public void checkFor(Means means) {
        for (var step : steps) {
            try {
                step.wish().ifPresent(means::require);
            } catch (LabFailure e) {
                throw at(step.place(), e);
            }
        }
    }

    static LabFailure at(String place, LabFailure failure) {
        return new LabFailure(failure.kind(), place + ": " + failure.getMessage(), failure);
    }
}
