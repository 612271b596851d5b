package turtlelab.node.consensus.raft;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.raft.RoleHandler.Transitions;
import turtlelab.node.consensus.raft.tracker.Quorum;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;

/**
 * The candidate role: a pre-vote (thesis 9.6), then the election (3.4). Vote requests are sent, and
 * this node's own vote counts, only once that vote is on disk.
 */
final class Candidate implements RoleHandler {
    private final RaftState state;
    private final Transitions transitions;

    /** Whether this is a pre-vote, for which the node has not yet incremented its term. */
    private final boolean pre;

    /** Whether the leader asked for this election, so that voters must not ignore it (3.10, 4.2.3). */
    private final boolean transfer;

    /** The voters that said yes. It is a set, so a duplicated response counts once. */
    private final Set<MemberId> granted = new HashSet<>();

    private final Set<MemberId> refused = new HashSet<>();

    /** During a pre-vote, this node's undecided election of the current term, which late votes can still win. */
    private @Nullable Candidate earlier;

    /** Whether this node's own vote counts yet. The election timer runs only from then on. */
    private boolean begun;

    private Rank rank = Rank.ALONE;

    /** This node's rank among the known candidates of this term. */
    private enum Rank {
        ALONE,
        FIRST,
        BEHIND
    }

    private Candidate(RaftState state, Transitions transitions, boolean pre, boolean transfer) {
        this.state = state;
        this.transitions = transitions;
        this.pre = pre;
        this.transfer = transfer;
    }

    /**
     * @param before the previous role: a candidate's late votes still count within the same term
     */
    static Candidate forPreVote(RaftState state, Transitions transitions, RoleHandler before) {
        var preCandidate = new Candidate(state, transitions, true, false);
        if (before instanceof Candidate candidate) {
            preCandidate.earlier = candidate.pre ? candidate.earlier : candidate;
        }
        return preCandidate;
    }

    static Candidate forElection(RaftState state, Transitions transitions, boolean transfer) {
        return new Candidate(state, transitions, false, transfer);
    }

    /** Sends the vote requests. A single voter wins as soon as its own vote counts. */
    void begin() {
        for (var voter : state.voters()) {
            if (!voter.equals(state.self())) {
                state.out.send(request(voter));
            }
        }
        if (pre) {
            begun = true;
            recordVote(state.self(), true);
        } else {
            persisted();
        }
    }

    @Override
    public RaftRole role() {
        return pre ? RaftRole.PRE_CANDIDATE : RaftRole.CANDIDATE;
    }

    /** An election that nobody wins times out, and the candidate tries again (3.4). */
    @Override
    public void tick() {
        if (begun && state.timer.tick()) {
            transitions.campaign(false);
        }
    }

    @Override
    public void persisted() {
        if (!begun && state.rules.ownVoteCounts(state.voteIsOnDisk())) {
            begun = true;
            state.timer.reset();
            recordVote(state.self(), true);
        }
    }

    @Override
    public void received(RaftMessage message) {
        if (message instanceof RaftMessage.PreVoteResponse response && pre) {
            recordVote(response.from(), response.granted());
        } else if (message instanceof RaftMessage.VoteResponse response) {
            voted(response);
        } else {
            state.rejections.add(message, Reason.WRONG_ROLE, role(), state.term());
        }
    }

    /**
     * Handles a rival in this term, which may split the vote. The candidate with the best log, then
     * the lowest ID, retries soon. The others wait, to avoid another split.
     */
    void rivalledBy(RaftMessage.VoteRequest rival) {
        if (pre || rank == Rank.BEHIND) {
            return;
        }
        var own = state.log.last();
        boolean isFirst = own.equals(rival.last())
                ? state.self().compareTo(rival.from()) < 0
                : state.rules.upToDate(own, rival.last());
        if (!isFirst && rank == Rank.FIRST) {
            state.timer.reset();
        }
        rank = isFirst ? Rank.FIRST : Rank.BEHIND;
    }

    @Override
    public void proposed(RaftInput.Proposed proposal) {
        state.out.refused(proposal.id(), RaftRefusal.NO_LEADER);
    }

    @Override
    public void changeProposed(RaftInput.ChangeProposed proposal) {
        state.out.refused(proposal.id(), RaftRefusal.NO_LEADER);
    }

    @Override
    public void readRequested(long id) {
        state.out.refused(id, RaftRefusal.NO_LEADER);
    }

    private void voted(RaftMessage.VoteResponse response) {
        if (!pre) {
            recordVote(response.from(), response.granted());
            // A pre-vote does not disrupt a rival that has won after all.
            if (!response.granted() && rank == Rank.FIRST && state.config.preVote()) {
                state.timer.shorten();
            }
        } else if (earlier != null && response.granted()) {
            earlier.recordVote(response.from(), true);
        } else {
            state.rejections.add(response, Reason.WRONG_ROLE, role(), state.term());
        }
    }

    /** Counts a response. A candidate wins with a majority of all voters, not just of those that respond (3.4). */
    private void recordVote(MemberId voter, boolean yes) {
        if (!state.voters().contains(voter)) {
            return;
        }
        (yes ? granted : refused).add(voter);
        switch (Quorum.vote(state.voters().size(), granted.size(), refused.size())) {
            case WON -> won();
            case LOST -> transitions.becomeFollower(state.term(), MemberId.NONE);
            case PENDING -> {}
        }
    }

    private void won() {
        if (pre) {
            transitions.becomeCandidate(false);
        } else {
            transitions.becomeLeader();
        }
    }

    private RaftMessage request(MemberId voter) {
        var self = state.self();
        var last = state.log.last();
        return pre
                ? new RaftMessage.PreVoteRequest(self, voter, state.term() + 1, last)
                : new RaftMessage.VoteRequest(self, voter, state.term(), last, transfer);
    }
}
