package turtlelab.common.client;

import java.time.Duration;

/** The result of one probe of a member. */
public record ProbedHealth(State state, String reason, Duration took) {
    /** Three states, because an inconclusive probe must never count as dead. */
    public enum State {
        /** It responds and knows a leader. */
        ALIVE,
        /** It responds without a leader, could not be probed, or is connected to another member. */
        UNKNOWN,
        /** Nothing listens at its address. */
        DEAD
    }

    public boolean alive() {
        return state == State.ALIVE;
    }

    public boolean dead() {
        return state == State.DEAD;
    }
}
