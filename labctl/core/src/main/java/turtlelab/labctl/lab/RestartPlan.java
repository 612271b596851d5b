package turtlelab.labctl.lab;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import turtlelab.drivers.api.NodeSpec;

/**
 * What a restart changes, and how.
 *
 * @param change gives some nodes of a lab their new programs and settings
 * @param isRolling whether the nodes restart one at a time, so that the cluster stays available
 * @param force whether a change of version that etcd cannot take is only warned of
 */
public record RestartPlan(
        Optional<BiFunction<LabSpec, List<NodeSpec>, LabSpec>> change, boolean isRolling, boolean force) {}
