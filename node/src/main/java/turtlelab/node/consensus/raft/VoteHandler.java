package turtlelab.node.consensus.raft;

import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.PreVoteRequest;
import turtlelab.node.consensus.RaftMessage.PreVoteResponse;
import turtlelab.node.consensus.RaftMessage.VoteRequest;
import turtlelab.node.consensus.RaftMessage.VoteResponse;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Ticks;

/**
 * A handler for vote and pre-vote requests in any role. A learner also responds, since it may have
 * been promoted without knowing yet; the candidate decides whose votes count.
 */
final class VoteHandler {
    private final RaftState state;

    VoteHandler(RaftState state) {
        this.state = state;
    }

    /** Whether the request is ignored because a leader was heard lately (thesis 4.2.3). */
    boolean sticksToLeader(RaftMessage request) {
        int elapsed = state.timer.elapsed();
        int timeout = state.config.electionTicks();
        if (!state.rules.sticksToLeader(!state.leader().isNone(), elapsed, timeout)) {
            return false;
        }
        if (state.leader().equals(state.self())) {
            state.rejections.add(request, Reason.IS_LEADER, state.term());
        } else {
            state.rejections.add(request, Reason.LEADER_ACTIVE, state.leader(), new Ticks(elapsed), new Ticks(timeout));
        }
        return true;
    }

    /**
     * Tells a pre-candidate whether it would get this node's vote (9.6). The answer changes neither the term nor the
     * vote, so a node may grant several pre-votes for one term.
     */
    void handle(PreVoteRequest request) {
        boolean granted =
                (request.term() > state.term() || checkVoteIsFree(request)) && checkLog(request, request.last());
        long term = granted ? request.term() : state.term();
        state.out.send(new PreVoteResponse(state.self(), request.from(), term, granted));
    }

    /**
     * Handles a RequestVote of the current term. The vote is granted if it is still free (3.4) and the candidate's
     * log is up to date (3.6.1). The response leaves only after the vote is on disk (3.8).
     */
    void handle(VoteRequest request) {
        boolean granted = checkVoteIsFree(request) && checkLog(request, request.last());
        if (granted) {
            state.voteFor(request.from());
            state.timer.reset();
        }
        state.out.send(new VoteResponse(state.self(), request.from(), state.term(), granted));
    }

    /**
     * A node votes for at most one candidate in a term, so at most one can win a majority (3.4). A repeated request
     * of that candidate is granted again, because the first response may have been lost.
     */
    private boolean checkVoteIsFree(RaftMessage request) {
        if (state.vote().equals(request.from())) {
            return true;
        }
        if (!state.vote().isNone()) {
            state.rejections.add(request, Reason.ALREADY_VOTED, state.term(), state.vote());
            return false;
        }
        if (!state.leader().isNone()) {
            state.rejections.add(request, Reason.LEADER_KNOWN, state.term(), state.leader());
            return false;
        }
        return true;
    }

    private boolean checkLog(RaftMessage request, LogPosition last) {
        boolean isUpToDate = state.rules.upToDate(last, state.log.last());
        if (!isUpToDate) {
            state.rejections.add(request, Reason.LOG_NEWER, state.log.last(), last);
        }
        return isUpToDate;
    }
}
