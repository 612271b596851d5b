package turtlelab.node.sim.check;

import java.util.function.Consumer;
import turtlelab.node.consensus.engine.EngineLoop;
import turtlelab.node.sim.check.Violation.Promise;

/** A real node sleeps through the ticks before its next duty, so none of them may do anything. */
public final class QuietTicks {
    private long deeds;

    /** The engine has sent a message, handed out work or changed its role. */
    public void acted() {
        deeds++;
    }

    /** A port of the engine, each use of which is a deed. */
    public <T> Consumer<T> watching(Consumer<T> port) {
        return port.andThen(_ -> acted());
    }

    /** Holds the engine to what it says before a tick. */
    public void check(EngineLoop engine, Runnable tick) {
        int toDuty = engine.ticksToDuty();
        long before = deeds;
        tick.run();
        if (toDuty > 1 && (deeds > before || engine.ticksToDuty() < toDuty - 1)) {
            throw new Violation(
                    Promise.QUIET_TICKS,
                    "%s has a duty sooner than in the %d ticks that it told",
                    engine.status().self(),
                    toDuty);
        }
    }
}
