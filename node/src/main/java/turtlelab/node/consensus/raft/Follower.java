package turtlelab.node.consensus.raft;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.raft.RoleHandler.Transitions;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;

/**
 * The follower role: replicates the leader's log, forwards proposals and reads, and campaigns after
 * an election timeout.
 */
final class Follower implements RoleHandler {
    private final RaftState state;
    private final Transitions transitions;
    private final ForwardedReads reads;

    /** The index to acknowledge at the next flush, or -1. Invariant: the log matches the leader's up to there. */
    private long ackIndex = -1;

    /** Whether a TimeoutNow is waiting until this node has applied a membership change, and may campaign. */
    private boolean campaignWhenApplied;

    Follower(RaftState state, Transitions transitions) {
        this.state = state;
        this.transitions = transitions;
        this.reads = new ForwardedReads(state);
    }

    /** Called when the term or the leader changes. */
    void leaderChanged(boolean newTerm) {
        if (newTerm) {
            ackIndex = -1;
            campaignWhenApplied = false;
        }
        reads.leaderChanged();
    }

    @Override
    public RaftRole role() {
        var peer = state.membership().find(state.self());
        return peer.isPresent() && peer.get().learner() ? RaftRole.LEARNER : RaftRole.FOLLOWER;
    }

    /** A follower that hears from no leader for an election timeout starts an election (thesis 3.4). */
    @Override
    public void tick() {
        reads.tick();
        if (!state.timer.tick()) {
            return;
        }
        if (state.mayCampaign()) {
            transitions.campaign(false);
        } else {
            state.leader(MemberId.NONE);
            reads.leaderChanged();
        }
    }

    @Override
    public int ticksUntilDue() {
        return reads.hasInFlight() ? 1 : Math.max(1, state.timer.timeout() - state.timer.elapsed());
    }

    @Override
    public void received(RaftMessage message) {
        switch (message) {
            case RaftMessage.AppendEntries append -> {
                recordContact(append);
                if (state.isFull()) {
                    state.rejections.add(append, Reason.LOG_FULL, state.commit());
                } else {
                    append(append);
                }
            }
            case RaftMessage.Heartbeat beat -> {
                recordContact(beat);
                heartbeat(beat);
            }
            case RaftMessage.SnapshotOffer offer -> {
                recordContact(offer);
                offered(offer);
            }
            case RaftMessage.SnapshotChunk chunk -> {
                recordContact(chunk);
                state.out.snapshotTraffic(chunk);
            }
            case RaftMessage.TimeoutNow now -> campaignNow(now);
            case RaftMessage.ReadIndexResponse response -> reads.onResponse(response);
            default -> state.rejections.add(message, Reason.WRONG_ROLE, role(), state.term());
        }
    }

    /** Only the leader appends entries, so a follower forwards its clients' writes (6.2). */
    @Override
    public void proposed(RaftInput.Proposed proposal) {
        var leader = state.leader();
        if (leader.isNone()) {
            state.out.refused(proposal.id(), RaftRefusal.NO_LEADER);
        } else {
            state.out.send(new RaftMessage.ForwardedCommands(
                    state.self(), leader, state.term(), proposal.id(), proposal.commands()));
        }
    }

    @Override
    public void changeProposed(RaftInput.ChangeProposed proposal) {
        var leader = state.leader();
        if (leader.isNone()) {
            state.out.refused(proposal.id(), RaftRefusal.NO_LEADER);
        } else {
            state.out.send(new RaftMessage.ForwardedChange(
                    state.self(), leader, state.term(), proposal.id(), proposal.change(), proposal.context()));
        }
    }

    @Override
    public void readRequested(long id) {
        reads.add(id);
    }

    @Override
    public void applied() {
        if (state.voters().size() == 1 && state.mayCampaign()) {
            state.timer.expire();
        }
        if (campaignWhenApplied && state.mayCampaign()) {
            campaignWhenApplied = false;
            transitions.campaign(true);
        }
    }

    @Override
    public void snapshotInstalled(long index) {
        ackIndex = Math.max(ackIndex, index);
    }

    /** A broken connection to the leader shortens the election timeout until its next message. */
    @Override
    public void unreachable(MemberId peer) {
        if (peer.equals(state.leader())) {
            state.leader(MemberId.NONE);
            state.timer.shorten();
            reads.leaderChanged();
        }
    }

    @Override
    public void flush() {
        reads.flush();
        if (ackIndex >= 0 && !state.leader().isNone()) {
            state.out.send(new RaftMessage.AppendAccepted(state.self(), state.leader(), state.term(), ackIndex));
        }
        ackIndex = -1;
    }

    @Override
    public void leave() {
        state.leader(MemberId.NONE);
        reads.leaderChanged();
    }

    private void recordContact(RaftMessage fromLeader) {
        state.timer.reset();
        if (state.leader().isNone()) {
            state.leader(fromLeader.from());
            reads.leaderChanged();
        }
    }

    /**
     * Handles AppendEntries (3.5). The follower checks that its log matches just before the new entries, replaces
     * whatever conflicts with them, and acknowledges them once they are on disk.
     *
     * <p>It adopts the leader's commit index only up to the last entry of this message. Any later entries in its log
     * have not been compared, and may be those of a deposed leader.
     */
    private void append(RaftMessage.AppendEntries append) {
        var fresh = skipCommitted(append);
        if (!state.rules.previousMatches(state.log, fresh.previous())) {
            reject(fresh);
            return;
        }
        long firstNew = state.rules.firstNew(state.log, fresh);
        if (firstNew > 0) {
            int known = (int) (firstNew - fresh.previous().index() - 1);
            state.replace(fresh.entries().subList(known, fresh.entries().size()));
        }
        ackIndex = Math.max(ackIndex, fresh.lastIndex());
        state.commitTo(Math.min(fresh.commit(), fresh.lastIndex()));
    }

    /** Skips the entries of a stale append that are committed here, since every leader has them. */
    private RaftMessage.AppendEntries skipCommitted(RaftMessage.AppendEntries append) {
        long commit = state.commit();
        if (append.previous().index() >= commit) {
            return append;
        }
        int known = (int)
                Math.min(commit - append.previous().index(), append.entries().size());
        return new RaftMessage.AppendEntries(
                append.from(),
                append.to(),
                append.term(),
                new LogPosition(commit, state.log.term(commit)),
                append.entries().subList(known, append.entries().size()),
                append.commit());
    }

    /** Refuses an append, with a hint that lets the leader skip all entries that cannot match (3.5). */
    private void reject(RaftMessage.AppendEntries append) {
        var previous = append.previous();
        if (previous.index() > state.log.lastIndex()) {
            state.rejections.add(append, Reason.LOG_TOO_SHORT, state.log.lastIndex(), previous.index());
        } else {
            long own = state.log.term(previous.index());
            state.rejections.add(append, Reason.LOG_MISMATCH, previous.index(), own, previous.term());
        }
        var hint = state.log.lastUpTo(previous.index(), previous.term());
        state.out.send(
                new RaftMessage.AppendRefused(state.self(), append.from(), state.term(), previous.index(), hint));
    }

    private void heartbeat(RaftMessage.Heartbeat beat) {
        state.commitTo(beat.commit());
        if (beat.round() > 0) {
            state.out.send(new RaftMessage.HeartbeatResponse(state.self(), beat.from(), state.term(), beat.round()));
        }
    }

    /** Handles the start of InstallSnapshot (5.1). If the snapshot is needed, the engine receives its data. */
    private void offered(RaftMessage.SnapshotOffer offer) {
        if (state.rules.wantsSnapshot(offer.metadata(), state.commit())) {
            state.out.snapshotTraffic(offer);
            return;
        }
        state.rejections.add(
                offer, Reason.SNAPSHOT_OLD, state.commit(), offer.metadata().index());
        ackIndex = Math.max(ackIndex, state.commit());
        state.out.send(new RaftMessage.SnapshotResponse(
                state.self(),
                offer.from(),
                state.term(),
                offer.transfer(),
                RaftMessage.SnapshotResponse.Stage.REJECTED,
                0));
    }

    /** Handles TimeoutNow, with which the leader hands over to this node (3.10). */
    private void campaignNow(RaftMessage.TimeoutNow now) {
        if (state.mayCampaign()) {
            transitions.campaign(true);
        } else if (now.from().equals(state.leader())) {
            campaignWhenApplied = true;
        }
    }
}
