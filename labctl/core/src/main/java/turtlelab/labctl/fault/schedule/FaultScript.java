package turtlelab.labctl.fault.schedule;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.checker.workload.Workload;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.InvalidFaultException;

/**
 * A schedule of faults.
 *
 * @param about what it demonstrates
 * @param workloads those that a check needs to observe it; empty for the defaults
 * @param hasRealClock whether its clock keeps running while a fault is injected or healed
 */
public record FaultScript(String name, String about, Set<Workload> workloads, List<Step> steps, boolean hasRealClock) {

    public static final FaultScript NONE = new FaultScript("none", "", Set.of(), List.of(), false);

    /** The spelling of a kill by SIGTERM, which only a scenario can inject. */
    public static final String STOP = "stop";

    private static final Duration OPEN_ENDED_DURATION = Duration.ofSeconds(10);

    public FaultScript {
        steps = steps.stream().sorted(Comparator.comparing(Step::at)).toList();
    }

    /**
     * One line of a script.
     *
     * @param location its source location, for messages
     * @param spec the fault to inject; empty heals all of the script's faults
     */
    public record Step(String location, Duration at, Optional<FaultSpec> spec) {

        Duration end() {
            return at.plus(spec.flatMap(FaultSpec::duration).orElse(Duration.ZERO));
        }
    }

    /** The time until the last fault is over; an open-ended fault gets some time to take effect. */
    public Duration length() {
        var open = steps.reversed().stream()
                .takeWhile(it -> it.spec().isPresent())
                .filter(it -> it.end().equals(it.at()))
                .map(it -> it.at().plus(OPEN_ENDED_DURATION));
        return Stream.concat(steps.stream().map(Step::end), open)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /**
     * Throws a {@link LabException} with the location of the first step that this lab cannot run.
     */
    public void checkFor(SupportedFaults supported) {
        check(spec -> {
            if (spec.spelling().equals(STOP)) {
                throw new InvalidFaultException("only a scenario of `labctl test` can run `stop`: use `kill`");
            }
            supported.require(spec);
        });
    }

    /** Passes each fault to a check, and adds the fault's location to a {@link LabException} from it. */
    public void check(Consumer<FaultSpec> check) {
        for (var step : steps) {
            try {
                step.spec().ifPresent(check);
            } catch (LabException e) {
                throw at(step.location(), e);
            }
        }
    }

    static LabException at(String location, LabException failure) {
        return new LabException(failure.kind(), location + ": " + failure.getMessage(), failure);
    }
}
