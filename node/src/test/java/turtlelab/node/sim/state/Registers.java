package turtlelab.node.sim.state;

import java.util.function.Function;
import java.util.random.RandomGenerator;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.sim.Body;
import turtlelab.node.sim.state.SimulatedState.Platter;

/**
 * A node backend made of a {@link SimulatedState} and its {@link Platter}.
 */
public final class Registers implements Body {
    private static final int MOST_TICKS_TO_SYNC = 200;

    private final Function<StateImage, Platter> platters;
    private Platter platter;

    /**
 * 
 * @param platters creates a disk that holds a snapshot
 */
    public Registers(Function<StateImage, Platter> platters) {
        this.platters = platters;
        this.platter = platters.apply(StateImage.EMPTY);
    }

    @Override
    public Life begin(Birth birth) {
        var state =
                new SimulatedState(
                        birth.self(), birth.world(), platter, birth.listener(), birth.term());
        return new Run(state, birth.chance().nextInt(1, MOST_TICKS_TO_SYNC));
    }

    @Override
    public Membership remembered() {
        return platter.synced().membership();
    }

    @Override
    public void killed() {}

    @Override
    public void lostPower(RandomGenerator how) {
        platter.losePower();
    }

    @Override
    public void wiped() {
        platter = platters.apply(StateImage.EMPTY);
    }

    private final class Run implements Life {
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
                platter.sync();
            }
        }

        @Override
        public void close() {
            platter.sync();
        }
    }
}
