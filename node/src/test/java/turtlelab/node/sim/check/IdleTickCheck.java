package turtlelab.node.sim.check;

import java.util.function.Consumer;
import turtlelab.node.consensus.engine.EngineLoop;
import turtlelab.node.sim.check.InvariantViolation.Invariant;

/**
 * A check that ticks before the next due timer have no effect, since a real node sleeps through
 * them.
 */
public final class IdleTickCheck {
    private long deeds;

    /** The engine has sent a message, handed out work or changed its role. */
    public void acted() {
        deeds++;
    }

    /** Wraps a port of the engine so that each use counts as an effect. */
    public <T> Consumer<T> watching(Consumer<T> port) {
        return port.andThen(_ -> acted());
    }

    /** Checks that a tick which the engine declared idle has no effect. */
    public void check(EngineLoop engine, Runnable tick) {
        int toDuty = engine.ticksUntilDue();
        long before = deeds;
        tick.run();
        if (toDuty > 1 && (deeds > before || engine.ticksUntilDue() < toDuty - 1)) {
            throw new InvariantViolation(
                    Invariant.QUIET_TICKS,
                    "%s has a duty sooner than in the %d ticks that it told",
                    engine.status().self(),
                    toDuty);
        }
    }
}
