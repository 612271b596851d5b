package turtlelab.node.consensus.raft.tracker;

import java.util.random.RandomGenerator;

/**
 * A tick counter for the election timeout. Each reset draws a new random timeout, so that one node usually times out
 * well before the others, and split votes are rare (thesis 3.4).
 */
public final class ElectionTimer {
    private final int electionTicks;
    private final int heartbeatTicks;
    private final RandomGenerator random;

    /** The ticks that have passed of the current timeout. */
    private int elapsed;

    /** The length of the current timeout. Invariant: {@code electionTicks <= timeout < 2 * electionTicks}. */
    private int timeout;

    public ElectionTimer(int electionTicks, int heartbeatTicks, RandomGenerator random) {
        this.electionTicks = electionTicks;
        this.heartbeatTicks = heartbeatTicks;
        this.random = random;
        reset();
    }

    public void reset() {
        elapsed = 0;
        timeout = electionTicks + random.nextInt(electionTicks);
    }

    public int elapsed() {
        return elapsed;
    }

    /** How many ticks this timeout has. */
    public int timeout() {
        return timeout;
    }

    /** Counts one tick; true when the timeout is over, which starts the next one. */
    public boolean tick() {
        elapsed++;
        if (elapsed < timeout) {
            return false;
        }
        reset();
        return true;
    }

    /** Makes the timer expire within three heartbeat intervals. It is used when there is probably no leader. */
    public void shorten() {
        int left = heartbeatTicks + random.nextInt(2 * heartbeatTicks);
        elapsed = Math.max(elapsed, timeout - left);
    }

    /** The next tick ends the timeout. */
    public void expire() {
        elapsed = timeout;
    }

    /** Counts the minimum election timeout as elapsed. */
    public void advanceToMinimum() {
        elapsed = Math.max(elapsed, electionTicks);
    }
}
