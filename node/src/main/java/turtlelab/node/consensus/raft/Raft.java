package turtlelab.node.consensus.raft;

import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.consensus.raft.RoleHandler.Transitions;
import turtlelab.node.consensus.raft.log.LeaderConflict;
import turtlelab.node.consensus.raft.log.LogWindow;
import turtlelab.node.consensus.raft.tracker.Progress;
import turtlelab.node.consensus.raft.tracker.RaftDebugView;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;

/**
 * A pure Raft state machine: {@link #step} takes an input and {@link #ready} returns the resulting
 * work. It is deterministic, with no clock, thread, disk, network or randomness of its own.
 * Stepping several inputs before taking a ready batches their work. Used by one thread.
 *
 * <p>The roles are {@link Follower}, {@link Candidate} and {@link Leader}. They share {@link
 * RaftState}; the safety rules are in {@link RaftRules}.
 */
public final class Raft {
    private final RaftState state;
    private final VoteHandler voteHandler;
    private final ForwardedProposals forwardedProposals;
    private final LeadershipTransfer leadershipTransfer;
    private final Transitions transitions = new RoleTransitions();
    private RoleHandler role;
    private RoleChange reported;

    /** A term whose leader is ignored because of a {@link LeaderConflict}. */
    private long rejectedTerm = -1;

    public Raft(RaftConfig config, RaftRules rules, RandomGenerator random, RaftInitialState start) {
        state = new RaftState(config, rules, random, start);
        voteHandler = new VoteHandler(state);
        forwardedProposals = new ForwardedProposals(state);
        leadershipTransfer = new LeadershipTransfer(state.out);
        role = new Follower(state, transitions);
        reported = new RoleChange(role.role(), state.term(), MemberId.NONE);
        shortenFirstTimeout();
    }

    /** Applies an input to the in-memory state, without other side effects. */
    public void step(RaftInput input) {
        switch (input) {
            case RaftInput.Tick _ -> {
                role.tick();
                if (isLeader()) {
                    leadershipTransfer.tick();
                }
            }
            case RaftInput.MinimumTimeout _ -> {
                if (!isLeader()) {
                    state.timer.advanceToMinimum();
                }
            }
            case RaftInput.ElectionTimeout _ -> {
                if (!isLeader()) {
                    state.timer.expire();
                    role.tick();
                }
            }
            case RaftInput.Received(var message) -> received(message);
            case RaftInput.Proposed proposal -> proposed(proposal);
            case RaftInput.ChangeProposed proposal -> changeProposed(proposal);
            case RaftInput.ReadRequested(var id) -> readRequested(id);
            case RaftInput.TransferRequested(var id, var to) -> transferRequested(id, to);
            case RaftInput.Persisted(var task) -> {
                state.unstable.done(task);
                role.persisted();
            }
            case RaftInput.Applied(var upTo, var membership) -> {
                state.applied(upTo, membership);
                role.applied();
            }
            case RaftInput.SnapshotInstalled(var snapshot) -> {
                state.installed(snapshot);
                role.snapshotInstalled(snapshot.index());
            }
            case RaftInput.SnapshotSent sent -> {
                if (role instanceof Leader leader) {
                    leader.snapshotSent(sent);
                }
            }
            case RaftInput.PeerUnreachable(var peer) -> role.unreachable(peer);
        }
        if (!state.leader().isNone() && !state.leader().equals(state.self())) {
            leadershipTransfer.leaderIs(state.leader());
        }
    }

    /** Returns the pending work; each item is returned only once. */
    public Ready ready() {
        role.flush();
        var disk = state.unstable.take(state.log, state.hardState());
        var committed = state.takeCommitted();
        state.trim(role instanceof Leader leader && leader.isAnyCatchingUp());
        var now = new RoleChange(role.role(), state.term(), state.leader());
        var change = now.equals(reported) ? null : now;
        reported = now;
        return state.out.take(disk, committed, change);
    }

    /** Ticks until the first one that may do more than advance a counter; 1 is the next tick. */
    public int ticksUntilDue() {
        return isLeader() && leadershipTransfer.pending() ? 1 : role.ticksUntilDue();
    }

    public boolean isLeader() {
        return role instanceof Leader;
    }

    public RaftStatus status() {
        var progress = new TreeMap<MemberId, RaftStatus.PeerProgress>();
        if (role instanceof Leader leader) {
            leader.peers().forEach((id, peer) -> progress.put(id, statusOf(peer)));
        }
        return new RaftStatus(
                state.self(),
                role.role(),
                state.leader(),
                state.term(),
                state.commit(),
                state.applied(),
                state.log.lastIndex(),
                state.membership(),
                Map.copyOf(progress));
    }

    /** Returns a read-only view of the state with at most this many log entries. */
    public RaftDebugView debugView(int entries) {
        return new DebugViewBuilder(state, role).build(status(), entries);
    }

    /** A peer's progress, only to be read; null unless this node is its leader. */
    public @Nullable Progress progressOf(MemberId peer) {
        return role instanceof Leader leader ? leader.peers().get(peer) : null;
    }

    /** The log in memory, for checks and tools. */
    public LogWindow log() {
        return state.log;
    }

    /** The current hard state, which is saved again on graceful shutdown. */
    public HardState hardState() {
        return state.hardState();
    }

    private static RaftStatus.PeerProgress statusOf(Progress peer) {
        boolean snapshot = peer.state() == Progress.State.SNAPSHOT;
        return new RaftStatus.PeerProgress(peer.match(), peer.active(), snapshot);
    }

    private void proposed(RaftInput.Proposed proposal) {
        if (removed()) {
            state.out.refused(proposal.id(), RaftRefusal.REMOVED);
        } else {
            role.proposed(proposal);
        }
    }

    private void changeProposed(RaftInput.ChangeProposed proposal) {
        if (removed()) {
            state.out.refused(proposal.id(), RaftRefusal.REMOVED);
        } else {
            role.changeProposed(proposal);
        }
    }

    private void readRequested(long id) {
        if (removed()) {
            state.out.refused(id, RaftRefusal.REMOVED);
        } else {
            role.readRequested(id);
        }
    }

    private void transferRequested(long id, MemberId to) {
        if (!(role instanceof Leader leader)) {
            state.out.refused(id, RaftRefusal.NOT_LEADER);
        } else if (to.equals(state.self())) {
            state.out.transferred(id);
        } else {
            leader.transfer(id, to).ifPresent(refusal -> state.out.refused(id, refusal));
        }
    }

    private boolean removed() {
        return state.membership().removed().contains(state.self());
    }

    private void received(RaftMessage message) {
        switch (message) {
            case RaftMessage.Removed _ -> state.out.removed();
            case RaftMessage.ForwardRefused refused -> state.out.refused(refused.id(), refused.refusal());
            case RaftMessage.ForwardedCommands forwarded -> {
                observeTerm(forwarded);
                forwardedProposals.received(
                        forwarded, forwarded.id(), isLeader(), () -> asLeader().propose(forwarded.commands()));
            }
            case RaftMessage.ForwardedChange forwarded -> {
                observeTerm(forwarded);
                forwardedProposals.received(
                        forwarded,
                        forwarded.id(),
                        isLeader(),
                        () -> asLeader().change(forwarded.change(), forwarded.context()));
            }
            default -> routeByTerm(message);
        }
    }

    private Leader asLeader() {
        return (Leader) role;
    }

    /** Compares terms first: an older term is rejected, and a newer one is adopted (thesis 3.3). */
    private void routeByTerm(RaftMessage message) {
        if (fromRemoved(message)) {
            state.rejections.add(message, Reason.NOT_MEMBER, message.from());
            state.out.send(new RaftMessage.Removed(state.self(), message.from(), state.term()));
        } else if (message.term() < state.term()) {
            respondToStale(message);
        } else if (!ignored(message)) {
            long term = state.term();
            long rejected = state.rejections.count();
            var change = role instanceof Follower ? Reason.ADOPTS_TERM : Reason.STEPS_DOWN;
            observeTerm(message);
            if (!isLeaderMessage(message) || acceptLeader(message)) {
                dispatch(message);
            }
            if (state.term() > term) { // a message that has changed the term was not ignored
                state.rejections.replaceIgnored(rejected, change, message.term(), term);
            }
        }
    }

    private boolean acceptLeader(RaftMessage message) {
        var conflict = LeaderConflict.find(message, state.leader(), state.log, state.commit());
        if (conflict.isPresent()) {
            if (state.leader().isNone() || state.leader().equals(message.from())) {
                state.rejections.add(message, Reason.LACKS_COMMITTED, state.commit());
            } else {
                state.rejections.add(message, Reason.SECOND_LEADER, state.term(), state.leader());
            }
            rejectedTerm = state.term();
            state.out.peerInconsistent(conflict.get());
            transitions.becomeFollower(state.term(), MemberId.NONE);
        }
        return conflict.isEmpty();
    }

    /** Whether to notify the sender of its removal. A leader may finish its own removal. */
    private boolean fromRemoved(RaftMessage message) {
        return state.membership().removed().contains(message.from())
                && !(isLeaderMessage(message) && message.term() >= state.term())
                && !(message instanceof RaftMessage.TimeoutNow);
    }

    /** Whether to ignore a vote request while a leader is active (4.2.3), or a message of a rejected leader. */
    private boolean ignored(RaftMessage message) {
        if (isLeaderMessage(message) && message.term() == rejectedTerm) {
            state.rejections.add(message, Reason.LEADER_REJECTED, rejectedTerm);
            return true;
        }
        boolean wouldDisrupt = message instanceof RaftMessage.PreVoteRequest
                || (message instanceof RaftMessage.VoteRequest request && !request.transfer());
        return wouldDisrupt && message.term() > state.term() && voteHandler.sticksToLeader(message);
    }

    /** Steps down for a higher term (3.3), except a pre-vote's (9.6). A candidate also yields to a leader (3.4). */
    private void observeTerm(RaftMessage message) {
        boolean hypothetical = message instanceof RaftMessage.PreVoteRequest
                || (message instanceof RaftMessage.PreVoteResponse response && response.granted());
        if (message.term() > state.term() && !hypothetical) {
            transitions.becomeFollower(message.term(), isLeaderMessage(message) ? message.from() : MemberId.NONE);
        } else if (role instanceof Candidate && message.term() == state.term() && isLeaderMessage(message)) {
            transitions.becomeFollower(state.term(), message.from());
        }
    }

    private void dispatch(RaftMessage message) {
        switch (message) {
            case RaftMessage.PreVoteRequest request -> voteHandler.handle(request);
            case RaftMessage.VoteRequest request -> {
                voteHandler.handle(request);
                if (role instanceof Candidate candidate) {
                    candidate.rivalledBy(request);
                }
            }
            case RaftMessage.PreVoteResponse response
            when response.granted() && response.term() != state.term() + 1 ->
                state.rejections.add(message, Reason.OTHER_PRE_VOTE, state.term(), message.term());
            default -> role.received(message);
        }
    }

    /** Rejects a message of an older term (3.3). A leader or pre-candidate is told this term, and steps down. */
    private void respondToStale(RaftMessage message) {
        var reason = Reason.STALE_REQUEST;
        if (isLeaderMessage(message)) {
            state.out.send(new RaftMessage.HeartbeatResponse(state.self(), message.from(), state.term(), 0));
        } else if (message instanceof RaftMessage.PreVoteRequest request) {
            state.out.send(new RaftMessage.PreVoteResponse(state.self(), request.from(), state.term(), false));
        } else {
            reason = Reason.STALE_MESSAGE;
        }
        state.rejections.add(message, reason, state.term(), message.term());
    }

    private static boolean isLeaderMessage(RaftMessage message) {
        return message instanceof RaftMessage.AppendEntries
                || message instanceof RaftMessage.Heartbeat
                || message instanceof RaftMessage.SnapshotOffer
                || message instanceof RaftMessage.SnapshotChunk;
    }

    /** Shortens the first timeout, as no leader is known yet. A single voter does not wait. */
    private void shortenFirstTimeout() {
        state.timer.shorten();
        role.applied();
    }

    private final class RoleTransitions implements Transitions {
        @Override
        public void becomeFollower(long term, MemberId leader) {
            boolean newTerm = term != state.term();
            if (!(role instanceof Follower)) {
                leaveRole();
                state.timer.reset();
            }
            state.enterTerm(term);
            state.leader(leader);
            if (!(role instanceof Follower)) {
                role = new Follower(state, this);
            }
            ((Follower) role).leaderChanged(newTerm);
        }

        @Override
        public void campaign(boolean transfer) {
            if (!state.mayCampaign()) {
                becomeFollower(state.term(), MemberId.NONE);
            } else if (state.config.preVote() && !transfer) {
                var preCandidate = Candidate.forPreVote(state, this, role);
                leaveRole();
                state.timer.shorten();
                begin(preCandidate);
            } else {
                becomeCandidate(transfer);
            }
        }

        /** An election begins with a new term, and with the candidate's vote for itself (3.4). */
        @Override
        public void becomeCandidate(boolean transfer) {
            leaveRole();
            state.enterTerm(state.rules.campaignTerm(state.term(), transfer));
            state.voteFor(state.self());
            state.timer.reset();
            begin(Candidate.forElection(state, this, transfer));
        }

        @Override
        public void becomeLeader() {
            leaveRole();
            state.timer.reset();
            state.leader(state.self());
            leadershipTransfer.leaderIs(state.self());
            var leader = new Leader(state, this, leadershipTransfer);
            role = leader;
            leader.begin();
        }

        private void leaveRole() {
            role.leave();
            state.leader(MemberId.NONE);
        }

        private void begin(Candidate candidate) {
            role = candidate;
            candidate.begin();
        }
    }
}
