package turtlelab.node.consensus.raft.tracker;

/**
 * The leader's view of one peer's replication progress.
 *
 * <pre>
 *            accepted                  needs what is gone
 *   PROBE ------------> REPLICATE    PROBE -----------> SNAPSHOT
 *     ^                     |          ^                    |
 *     +-- refused or lost --+          +-- sent or failed --+
 * </pre>
 *
 * PROBE finds out where the logs match, one append at a time; REPLICATE pipelines; SNAPSHOT waits.
 */
public final class Progress {
    /** How entries are sent. */
    public enum State {
        PROBE,
        REPLICATE,
        SNAPSHOT
    }

    private final InFlight inFlight;
    private State state = State.PROBE;
    private long match;
    private long next;
    private boolean probeSent;
    private boolean active;
    private long silentTicks;
    private boolean ackedSinceHeartbeat = true;
    private long sentCommit;
    private long lastRound;
    private long catchUpGoal;

    public Progress(long next, boolean active, int maxInFlight, int maxBytes) {
        this.next = next;
        this.active = active;
        this.inFlight = new InFlight(maxInFlight, maxBytes);
    }

    public State state() {
        return state;
    }

    /** Last index known to be on the member's disk and to equal the leader's log. */
    public long match() {
        return match;
    }

    /** Index of the next entry to send. */
    public long next() {
        return next;
    }

    /** Whether it was heard within the last election timeout. */
    public boolean active() {
        return active;
    }

    public void markActive() {
        active = true;
        silentTicks = 0;
    }

    /** Ticks since it was last heard, or since this leader began to track it. */
    public long silentTicks() {
        return silentTicks;
    }

    /** Counts one tick; an election timeout of silence makes the member inactive. */
    public void tick(int electionTicks) {
        if (++silentTicks >= electionTicks) {
            active = false;
        }
    }

    /** The last heartbeat round that it acknowledged. */
    public long lastRound() {
        return lastRound;
    }

    public void ackRound(long round) {
        lastRound = Math.max(lastRound, round);
    }

    public boolean maySend() {
        return switch (state) {
            case PROBE -> !probeSent;
            case REPLICATE -> !inFlight.full();
            case SNAPSHOT -> false;
        };
    }

    /** An append with entries up to the index went out. */
    public void sent(long lastIndex, long bytes, long commit) {
        sentCommit = Math.max(sentCommit, Math.min(commit, lastIndex));
        if (state == State.PROBE) {
            probeSent = true;
        } else if (lastIndex >= next) {
            next = lastIndex + 1;
            inFlight.add(lastIndex, bytes);
        }
    }

    /** Whether sending the commit index would advance the member's own. */
    public boolean lagsCommit(long commit) {
        return sentCommit < Math.min(commit, match);
    }

    public void sentCommit(long commit) {
        sentCommit = Math.max(sentCommit, Math.min(commit, match));
    }

    /** Records a match up to the index. The leader's log begins after {@code start}. */
    public void accepted(long index, long start) {
        ackedSinceHeartbeat = true;
        match = Math.max(match, index);
        next = Math.max(next, match + 1);
        inFlight.acknowledge(match);
        if (state == State.PROBE || (state == State.SNAPSHOT && match >= start)) {
            state = State.REPLICATE;
            next = match + 1;
            inFlight.clear();
        }
    }

    /**
     * Records a rejected append.
     *
     * @param matchHint the last index at which the logs can match
     * @return false if the rejection is stale
     */
    public boolean rejected(long previous, long matchHint) {
        if (state == State.REPLICATE) {
            if (previous <= match) {
                return false;
            }
            probe(match + 1);
            return true;
        }
        if (state == State.SNAPSHOT || previous != next - 1) {
            return false;
        }
        probe(Math.max(match + 1, Math.min(previous, matchHint + 1)));
        return true;
    }

    /** Goes back to one append at a time. */
    public void probe(long from) {
        state = State.PROBE;
        next = from;
        probeSent = false;
        inFlight.clear();
    }

    /** Lets the next probe wait for a heartbeat interval. */
    public void pauseProbe() {
        probeSent = true;
    }

    /** Waits for a snapshot, or for entries from the WAL. The leader's log ends at {@code last}. */
    public void awaitSnapshot(long last) {
        state = State.SNAPSHOT;
        catchUpGoal = last;
        inFlight.clear();
    }

    /** Whether it needed a snapshot, and the leader still keeps the entries after that for it. */
    public boolean isCatchingUp() {
        return catchUpGoal > 0;
    }

    /** The last index of the leader when it fell behind the log in memory. */
    public long catchUpGoal() {
        return catchUpGoal;
    }

    public void endCatchUp() {
        catchUpGoal = 0;
    }

    /** A heartbeat interval is over: another probe may go out. */
    public void onHeartbeatInterval() {
        probeSent = false;
        ackedSinceHeartbeat = false;
    }

    /** Whether pipelined entries have gone unacknowledged for a heartbeat interval. */
    public boolean stalled(long last) {
        return state == State.REPLICATE && match < last && !ackedSinceHeartbeat;
    }
}
