package turtlelab.node.lab;

import java.time.Instant;
import turtlelab.join.hardship.Hardship;
import turtlelab.join.motion.LabClock;
import turtlelab.join.motion.Pace;
import turtlelab.node.base.Time;

/** The clocks of a node whose lab can slow the time of its cluster; faults spoil them all. */
final class LabTime implements Time {

    private final LabClock lab;
    private final SpoiltTime machine;
    private final SpoiltTime cluster;

    LabTime(SpoiltTime machine, LabClock lab) {
        this.lab = lab;
        this.machine = machine;
        this.cluster = new SpoiltTime(new Slowed());
    }

    /** The machine's clock is spoilt by its owner, and with it the wall clock. */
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
