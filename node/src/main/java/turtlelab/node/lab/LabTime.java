package turtlelab.node.lab;

import java.time.Instant;
import turtlelab.join.hardship.Hardship;
import turtlelab.join.motion.LabClock;
import turtlelab.join.motion.Pace;
import turtlelab.node.base.Time;

/**
 * The clocks of a node whose lab can slow cluster time. Clock faults affect all of them.
 */
final class LabTime implements Time {

    private final LabClock lab;
    private final SpoiltTime machine;
    private final SpoiltTime cluster;

    LabTime(SpoiltTime machine, LabClock lab) {
        this.lab = lab;
        this.machine = machine;
        this.cluster = new SpoiltTime(new Slowed());
    }

    /**
 * Sets the drift of cluster time only. The owner sets the machine clock, and so the wall clock.
 */
    void drift(double pace) {
        cluster.set(new Hardship(false, false, 0, 0, pace));
    }

    @Override
    public long nanos() {
        return machine.nanos();
    }

    @Override
    public Instant now() {
        return machine.now();
    }

    @Override
    public Time ofCluster() {
        return cluster;
    }

    @Override
    public boolean isSlowed() {
        return lab.pace() != Pace.FULL;
    }

    private final class Slowed implements Time {
        @Override
        public long nanos() {
            return lab.nanos();
        }

        @Override
        public Instant now() {
            return machine.now();
        }
    }
}
