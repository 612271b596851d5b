package turtlelab.node.sim.state;

import java.util.function.Function;
import java.util.random.RandomGenerator;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.sim.NodeBackend;
import turtlelab.node.sim.state.SimulatedState.StateDisk;

/** A node backend made of a {@link SimulatedState} and its {@link StateDisk}. */
public final class RegisterBackend implements NodeBackend {
    private static final int MAX_TICKS_TO_SYNC = 200;

    private final Function<RegisterSnapshot, StateDisk> disks;
    private StateDisk disk;

    /**
     * @param disks creates a disk that holds a snapshot
     */
    public RegisterBackend(Function<RegisterSnapshot, StateDisk> disks) {
        this.disks = disks;
        this.disk = disks.apply(RegisterSnapshot.EMPTY);
    }

    @Override
    public Instance begin(StartContext context) {
        var state = new SimulatedState(context.self(), context.world(), disk, context.listener(), context.term());
        return new Run(state, context.random().nextInt(1, MAX_TICKS_TO_SYNC));
    }

    @Override
    public Membership remembered() {
        return disk.synced().membership();
    }

    @Override
    public void killed() {}

    @Override
    public void lostPower(RandomGenerator random) {
        disk.losePower();
    }

    @Override
    public void wiped() {
        disk = disks.apply(RegisterSnapshot.EMPTY);
    }

    private final class Run implements Instance {
        private final SimulatedState state;
        private final int ticksToSync;
        private int ticks;

        Run(SimulatedState state, int ticksToSync) {
            this.state = state;
            this.ticksToSync = ticksToSync;
        }

        @Override
        public StateMachine machine() {
            return state;
        }

        @Override
        public long applied() {
            return state.appliedIndex();
        }

        @Override
        public void tick() {
            if (++ticks % ticksToSync == 0) {
                disk.sync();
            }
        }

        @Override
        public void close() {
            disk.sync();
        }
    }
}
