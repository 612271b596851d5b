package turtlelab.labctl.fault.schedule;

import turtlelab.labctl.fault.model.FaultSpec;

/** What a {@link ScriptRunner} injects its faults into: a lab, or a lab and the processes of a scenario. */
public interface ScriptTarget {
    /** Injects a fault, and returns once it is active. */
    void inject(FaultSpec spec, boolean force) throws InterruptedException;

    /** Heals the faults whose time is over. It is called many times a second. */
    void healExpired() throws InterruptedException;

    /** Heals all faults that were injected through this target. */
    void healOwn() throws InterruptedException;
}
