package turtlelab.node.labcontrol;

import java.time.Instant;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.LabClock;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.node.base.TimeSource;

/** The clocks of a node whose lab can slow cluster time. Clock faults affect all of them. */
final class LabTime implements TimeSource {

    private final LabClock lab;
    private final FaultyTime machine;
    private final FaultyTime cluster;

    LabTime(FaultyTime machine, LabClock lab) {
        this.lab = lab;
        this.machine = machine;
        this.cluster = new FaultyTime(new SlowedTime());
    }

    /**
     * Sets the drift of cluster time only. The owner sets the machine clock, and so the wall clock.
     */
    void drift(double pace) {
        cluster.set(NodeFaults.ofClockRate(pace));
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
    public TimeSource ofCluster() {
        return cluster;
    }

    @Override
    public boolean isSlowed() {
        return lab.speed() != ClockSpeed.FULL;
    }

    private final class SlowedTime implements TimeSource {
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
