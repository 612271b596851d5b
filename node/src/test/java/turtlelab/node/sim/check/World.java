package turtlelab.node.sim.check;

/**
 * The objects that all parts of one run share.
 */
public record World(Scheduler scheduler, Trace trace, Evidence evidence, Ledger ledger) {}
