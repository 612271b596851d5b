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
 * The safety rules of Raft, one per method. Section numbers refer to Ongaro's thesis.
 *
 * <p>The rules are methods so that the simulator's mutation tests and a lab's challenges can override one, and show
 * what goes wrong without it. Every other node uses {@link #STRICT}.
 */
public class RaftRules {
    public static final RaftRules STRICT = new RaftRules();

    /**
     * Whether a message must wait until the sender's state is on disk (3.8). A vote and an acknowledgement are
     * promises, which the sender must still know after a crash. Every message also implies that its sender has
     * durably reached its term.
     */
    public boolean needsPersist(RaftMessage message, boolean termOnDisk) {
        return !termOnDisk
                || message instanceof RaftMessage.VoteRequest
                || message instanceof RaftMessage.VoteResponse
                || message instanceof RaftMessage.AppendAccepted;
    }

    /** A candidate's vote for itself counts only when it is on disk, like any other vote (3.8). */
    public boolean ownVoteCounts(boolean onDisk) {
        return onDisk;
    }

    /**
     * The term and the vote must survive a restart (3.8). A node that forgot its vote could vote twice in one term,
     * and so help to elect two leaders.
     */
    public HardState toPersist(HardState state) {
        return state;
    }

    /**
     * A leader writes to its disk while it replicates, so it counts itself as a replica only for the entries that it
     * has synced (10.2.1).
     */
    public long ownMatch(long persisted, long last) {
        return persisted;
    }

    /**
     * A leader commits an entry by counting its replicas only if the entry is from the leader's own term (3.6.2).
     *
     * <p>An older entry can be on a majority and still be overwritten, because a rival whose last entry has a later
     * term can still win an election. Figure 3.7 shows how; it is Figure 8 of the Raft paper. Older entries are
     * committed together with the first entry of the current term.
     */
    public boolean mayCommit(long entryTerm, long currentTerm) {
        return entryTerm == currentTerm;
    }

    /**
     * A leader serves no read before it has committed an entry of its own term (6.4). Until then it holds all
     * committed entries, but does not know which of its entries those are.
     */
    public boolean mayRead(long commitTerm, long currentTerm) {
        return commitTerm == currentTerm;
    }

    /**
     * A read needs a quorum to acknowledge a heartbeat that was sent after the read arrived (6.4). Otherwise a
     * deposed leader could serve data that its successor has already overwritten.
     */
    public boolean readConfirmed(boolean quorumAcked) {
        return quorumAcked;
    }

    /**
     * The election restriction: a node votes only for a log that is at least as up to date as its own (3.6.1). The
     * later last term wins, and with equal terms the longer log.
     *
     * <p>Every majority contains a node with each committed entry, so a candidate that lacks one cannot win.
     */
    public boolean upToDate(LogPosition candidate, LogPosition own) {
        return candidate.term() > own.term() || (candidate.term() == own.term() && candidate.index() >= own.index());
    }

    /** Only voters count in elections and commits. A learner just receives the log (4.2.1). */
    public boolean countsInQuorum(Peer peer) {
        return peer.voter();
    }

    /**
     * A node that heard from a leader within the minimum election timeout ignores vote requests (4.2.3). This keeps a
     * removed or poorly connected node from deposing a working leader.
     */
    public boolean sticksToLeader(boolean leaderKnown, int ticksSinceHeard, int electionTicks) {
        return leaderKnown && ticksSinceHeard < electionTicks;
    }

    /** CheckQuorum: a leader that no longer hears a quorum steps down, so that its clients try elsewhere (6.2). */
    public boolean mayStayLeader(boolean quorumActive) {
        return quorumActive;
    }

    /** Every election starts a new term, also in a leadership transfer (3.10). */
    public long campaignTerm(long currentTerm, boolean transfer) {
        return currentTerm + 1;
    }

    /**
     * The consistency check: a follower accepts entries only if it has the entry before them, with the same index and
     * term (3.5). By induction, two logs that share an entry also share all earlier ones.
     */
    public boolean previousMatches(LogWindow log, LogPosition previous) {
        return log.matches(previous);
    }

    /**
     * The index of the first entry of the append that the follower lacks, or has with another term; 0 if there is
     * none (3.5). The follower replaces its log only from there on, so a delayed append cannot erase newer entries.
     */
    public long firstNew(LogWindow log, AppendEntries append) {
        for (var entry : append.entries()) {
            if (!log.matches(entry.position())) {
                return entry.index();
            }
        }
        return 0;
    }

    /** A committed entry is never replaced (3.6.3). That would be a bug, so the node stops. */
    public void checkNotCommitted(long index, long commit) {
        if (index <= commit) {
            throw new IllegalStateException("entry " + index + " would be replaced, but " + commit + " is committed");
        }
    }

    /**
     * A heartbeat's commit index never exceeds the follower's match index. Heartbeats skip the consistency check
     * (3.5), and beyond that index the follower may still hold entries of another leader.
     */
    public long heartbeatCommit(long commit, long match) {
        return Math.min(commit, match);
    }

    /**
     * The membership changes by one member at a time, so that the old and the new majority overlap (4.1). The
     * previous change must be applied before the next is accepted.
     */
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

    /** As in etcd, a membership change takes effect when it is applied. In the thesis (4.1), appending it suffices. */
    public Membership onAppend(Membership current, RaftEntry change) {
        return current;
    }

    /** A follower rejects a snapshot at or below its commit index, since it already has those entries (5.1). */
    public boolean wantsSnapshot(RaftSnapshotMeta snapshot, long commit) {
        return snapshot.index() > commit;
    }

    /** A snapshot brings the membership as of its index, because it replaces the entries that changed it (5.1). */
    public Membership membershipOf(RaftSnapshotMeta snapshot, Membership before) {
        return snapshot.membership();
    }
}
