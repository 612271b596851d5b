package turtlelab.node.sim.check;

/** The objects that all parts of one run share. */
public record SimulationWorld(
        VirtualScheduler scheduler, SimulationTrace trace, FaultCoverage coverage, ClusterModel model) {}
