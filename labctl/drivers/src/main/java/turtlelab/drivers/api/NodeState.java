package turtlelab.drivers.api;

import java.util.Optional;

/**
 * The state of a node on its machine.
 *
 * @param provisioned whether it is ready to be started
 * @param process its daemon, if running
 */
public record NodeState(boolean provisioned, Optional<NodeProcess> process) {}
