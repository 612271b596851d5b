package turtlelab.node.sim;

import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Consensus;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.state.SimulatedState;

/** The state machine and state disk of a simulated node; it outlives restarts. */
public interface NodeBackend {
    /** Starts a run from what the previous one left on disk. */
    Instance begin(StartContext context) throws IOException;

    /**
     * Bootstraps a cluster.
     *
     * @return whether a restored state replaces the bootstrap entries
     */
    default boolean bootstrap(Membership initialMembers) throws IOException {
        return false;
    }

    /** The membership that survives any crash. */
    Membership remembered();

    /** The process has exited; its writes survive. */
    void killed();

    /** Unsynced writes may be lost. */
    void lostPower(RandomGenerator random);

    /** All data is lost. */
    void wiped();

    /** Whether the process crashed during a state operation. */
    default boolean crashed() {
        return false;
    }

    /** Whether a disk failure or that crash explains the node's fatal error. */
    default boolean diskFailed() {
        return false;
    }

    /** Schedules a fault in the state file: a crash or an I/O error. */
    default void injectFileFault(RandomGenerator random) {}

    /** One run of a backend. */
    interface Instance {
        StateMachine machine();

        /** The index of the last entry applied. */
        long applied();

        /** Attaches the engine. */
        default void connect(Consensus engine) {}

        /** Called on every engine tick. */
        default void tick() {}

        /** Shuts down after the engine has stopped gracefully. */
        default void close() {}
    }

    /**
     * The dependencies of a run.
     *
     * @param delayer schedules an action, which is dropped if the run ends first
     * @param term the node's current term
     */
    record StartContext(
            MemberId self,
            SimulationWorld world,
            RandomGenerator random,
            SimulatedWorker.Delayer delayer,
            SimulatedState.Listener listener,
            LongSupplier term,
            FatalHandler fatal) {}
}
