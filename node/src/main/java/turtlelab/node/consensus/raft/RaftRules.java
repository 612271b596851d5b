package turtlelab.node.consensus.raft;

import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.AppendEntries;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.raft.log.LogWindow;

/**
 * The safety rules of Raft, one per method, so that they are in one place and the simulator's
 * mutation tests and a lab's challenges can override them. Other nodes use {@link #STRICT}. Section
 * numbers refer to Ongaro's thesis.
 */
public class RaftRules {
    public static final RaftRules STRICT = new RaftRules();

    /**
     * Whether a message must wait until state is on disk (3.8). Every message implies that its
     * sender has durably reached its term.
     */
    public boolean needsPersist(RaftMessage message, boolean termOnDisk) {
        return !termOnDisk
                || message instanceof RaftMessage.VoteRequest
                || message instanceof RaftMessage.VoteResponse
                || message instanceof RaftMessage.AppendAccepted;
    }

    /** A vote counts when it is on disk: a node's own one too (3.8). */
    public boolean ownVoteCounts(boolean onDisk) {
        return onDisk;
    }

    /** The part of the hard state that is persisted: all of it. */
    public HardState toPersist(HardState state) {
        return state;
    }

    /** A leader counts itself only for what it has synced (10.2.1). */
    public long ownMatch(long persisted, long last) {
        return persisted;
    }

    /** A leader commits by counting only entries of its own term (3.6.2). */
    public boolean mayCommit(long entryTerm, long currentTerm) {
        return entryTerm == currentTerm;
    }

    /** No ReadIndex is served before an entry of the leader's own term is committed (6.4). */
    public boolean mayRead(long commitTerm, long currentTerm) {
        return commitTerm == currentTerm;
    }

    /** A ReadIndex needs a quorum to acknowledge a heartbeat sent after the request (6.4). */
    public boolean readConfirmed(boolean quorumAcked) {
        return quorumAcked;
    }

    /** A vote goes only to a log at least as up to date as one's own (3.6.1). */
    public boolean upToDate(LogPosition candidate, LogPosition own) {
        return candidate.term() > own.term() || (candidate.term() == own.term() && candidate.index() >= own.index());
    }

    /** Only voters count for elections and commits. */
    public boolean countsInQuorum(Peer peer) {
        return peer.voter();
    }

    /**
     * A node that heard from a leader within the minimum election timeout does not vote (4.2.3).
     */
    public boolean sticksToLeader(boolean leaderKnown, int ticksSinceHeard, int electionTicks) {
        return leaderKnown && ticksSinceHeard < electionTicks;
    }

    /** A leader without an active quorum steps down (6.2). */
    public boolean mayStayLeader(boolean quorumActive) {
        return quorumActive;
    }

    /** Every election starts a new term, also in a leadership transfer (3.10). */
    public long campaignTerm(long currentTerm, boolean transfer) {
        return currentTerm + 1;
    }

    /** Entries are accepted only after a matching entry (3.5). */
    public boolean previousMatches(LogWindow log, LogPosition previous) {
        return log.matches(previous);
    }

    /** The index of the append's first missing or conflicting entry; 0 if there is none (3.5). */
    public long firstNew(LogWindow log, AppendEntries append) {
        for (var entry : append.entries()) {
            if (!log.matches(entry.position())) {
                return entry.index();
            }
        }
        return 0;
    }

    /** A committed entry is never replaced: that would be a bug, and the node stops. */
    public void checkNotCommitted(long index, long commit) {
        if (index <= commit) {
            throw new IllegalStateException("entry " + index + " would be replaced, but " + commit + " is committed");
        }
    }

    /** A heartbeat's commit index never exceeds the follower's match index (3.5). */
    public long heartbeatCommit(long commit, long match) {
        return Math.min(commit, match);
    }

    /** One membership change at a time: the last one must be applied (4.1). */
    public boolean mayChange(long pendingChange, long applied) {
        return applied >= pendingChange;
    }

    /**
     * The commit index at startup. All membership changes in the log but the last are committed,
     * because a leader appends one only after applying the previous one (4.1). The commit index
     * written after them may have been lost in a power loss.
     *
     * @param written the commit index on disk
     */
    public long committedAtStart(LogWindow log, long written) {
        boolean later = false;
        for (long index = log.lastIndex(); index > written; index--) {
            boolean change = log.get(index).kind() == EntryKind.MEMBERSHIP;
            if (change && later) {
                return index;
            }
            later |= change;
        }
        return written;
    }

    /** A membership change takes effect when it is applied, not when it is appended. */
    public Membership onAppend(Membership current, RaftEntry change) {
        return current;
    }

    /** A snapshot at or below the commit index is rejected. */
    public boolean wantsSnapshot(RaftSnapshotMeta snapshot, long commit) {
        return snapshot.index() > commit;
    }

    /** A snapshot brings the membership as of its index. */
    public Membership membershipOf(RaftSnapshotMeta snapshot, Membership before) {
        return snapshot.membership();
    }
}
