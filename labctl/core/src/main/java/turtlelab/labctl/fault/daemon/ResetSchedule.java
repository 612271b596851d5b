package turtlelab.labctl.fault.daemon;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.relay.RelayLink;

/** The progress of the {@code reset} faults, each of which acts once in each of its periods. */
final class ResetSchedule {
    private Map<Integer, Long> phases = Map.of();

    /** The links whose period has begun since the last call. */
    Set<RelayLink> takeDue(EffectiveFaults effective) {
        var due = effective
                .of(FaultKind.RESET)
                .filter(it -> it.phase(effective.now()) != phases.getOrDefault(it.id(), -1L))
                .flatMap(it -> it.links().stream())
                .collect(Collectors.toSet());
        phases = effective.of(FaultKind.RESET).collect(Collectors.toMap(Fault::id, it -> it.phase(effective.now())));
        return due;
    }
}
