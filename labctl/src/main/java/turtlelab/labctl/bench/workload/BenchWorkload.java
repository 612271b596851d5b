package turtlelab.labctl.bench.workload;

import java.time.Duration;

/** A workload to be measured. */
public interface BenchWorkload {

    /** Each client sends this many however short the run, since a busy machine can use it up. */
    int MIN_REQUESTS = 2;

    /** The name in the report. */
    String name();

    /**
     * Runs the workload for this duration.
     *
     * @param targets the nodes, the leader first
     */
    LoadResult run(BenchTargets targets, Duration length) throws InterruptedException;
}
