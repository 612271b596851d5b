package turtlelab.node.consensus.runtime;

import java.util.List;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.engine.EngineEvent;

/**
 * A detector of the engine's work that an observer may want to see, which is all but an idle cluster's heartbeats. It
 * looks at the engine's inputs, so it needs to know no field of the status. Engine thread only.
 */
final class ActivityDetector {
    private int silentTicks;

    /** Whether these ticks are worth a report: the election timer runs down, because heartbeats are missing. */
    boolean onTicks(int ticks, boolean isLeader) {
        silentTicks = isLeader ? 0 : silentTicks + ticks;
        if (silentTicks < RaftTicker.MAX_SLEEP_TICKS) {
            return false;
        }
        silentTicks = 0;
        return true;
    }

    /** Whether these events are worth a report. In slow motion, heartbeats are too. */
    boolean onEvents(List<EngineEvent> events, long term, boolean isSlowed) {
        boolean isActive = false;
        for (var event : events) {
            if (event instanceof EngineEvent.Arrived(var message)) {
                silentTicks = 0;
                isActive |= isSlowed || !isHeartbeat(message) || message.term() != term;
            } else {
                isActive |= !(event instanceof EngineEvent.Inspect || event instanceof EngineEvent.Unreachable);
            }
        }
        return isActive;
    }

    private static boolean isHeartbeat(RaftMessage message) {
        return message instanceof RaftMessage.Heartbeat || message instanceof RaftMessage.HeartbeatResponse;
    }
}
