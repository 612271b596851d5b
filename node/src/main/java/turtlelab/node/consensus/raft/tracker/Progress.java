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

    /** The appends that were sent but not yet acknowledged. It is empty unless the state is REPLICATE. */
    private final InFlight inFlight;

    private State state = State.PROBE;

    /**
     * The thesis' matchIndex (3.5): the follower's log is known to be on its disk, and to equal the leader's, up to
     * this index. Invariant: it never decreases during a term. Commits are counted from it.
     */
    private long match;

    /**
     * The thesis' nextIndex: the index of the next entry to send. It is a guess, which a refusal lowers. Invariant:
     * {@code match < next}. In REPLICATE, the entries between the two are in flight (10.2.2).
     */
    private long next;

    /** In PROBE, whether the next append must wait for a response or for the next heartbeat interval. */
    private boolean probeSent;

    /** Whether the follower was heard within the last election timeout. CheckQuorum counts these (6.2). */
    private boolean active;

    /** The ticks since the follower was last heard, or since this leader began to track it. */
    private long silentTicks;

    /** Whether the follower has accepted an append in this heartbeat interval. If not, appends may have been lost. */
    private boolean ackedSinceHeartbeat = true;

    /** The highest commit index that the messages sent so far allow the follower to adopt. */
    private long sentCommit;

    /** The latest heartbeat round that the follower has acknowledged. Reads are confirmed by it (6.4). */
    private long lastRound;

    /** The leader's last index at the moment when the follower needed a snapshot; 0 unless it is catching up. */
    private long catchUpGoal;

    public Progress(long next, boolean active, int maxInFlight, int maxBytes) {
        this.next = next;
        this.active = active;
        this.inFlight = new InFlight(maxInFlight, maxBytes);
    }

    public State state() {
        return state;
    }

    public long match() {
        return match;
    }

    public long next() {
        return next;
    }

    public boolean active() {
        return active;
    }

    public void markActive() {
        active = true;
        silentTicks = 0;
    }

    public long silentTicks() {
        return silentTicks;
    }

    /** Counts one tick; an election timeout of silence makes the member inactive. */
    public void tick(int electionTicks) {
        if (++silentTicks >= electionTicks) {
            active = false;
        }
    }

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

    /** Records that an append with entries up to {@code lastIndex} was sent. */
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

    /** Whether the follower needed a snapshot, and the leader still keeps the entries that follow it. */
    public boolean isCatchingUp() {
        return catchUpGoal > 0;
    }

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
