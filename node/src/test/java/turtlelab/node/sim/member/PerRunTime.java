package turtlelab.node.sim.member;

import java.time.Instant;
import turtlelab.node.base.TimeSource;

/** A virtual clock on which a restarted process never starts at an instant of its previous run. */
record PerRunTime(TimeSource time, int runs) implements TimeSource {
    @Override
    public long nanos() {
        return time.nanos();
    }

    @Override
    public Instant now() {
        return time.now().plusSeconds(runs);
    }
}
