package turtlelab.node.consensus.raft;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage.PreVoteRequest;
import turtlelab.node.consensus.RaftMessage.PreVoteResponse;
import turtlelab.node.consensus.RaftMessage.VoteRequest;
import turtlelab.node.consensus.RaftMessage.VoteResponse;

/**
 * A handler for vote and pre-vote requests in any role. A learner also responds, since it may have
 * been promoted without knowing yet; the candidate decides whose votes count.
 */
final class VoteHandler {
    private final RaftState state;

    VoteHandler(RaftState state) {
        this.state = state;
    }

    /** Whether the request is ignored because a leader was heard lately. */
    boolean sticksToLeader() {
        return state.rules.sticksToLeader(
                !state.leader().isNone(), state.timer.elapsed(), state.config.electionTicks());
    }

    void handle(PreVoteRequest request) {
        boolean granted = (request.term() > state.term() || canVoteFor(request.from()))
                && state.rules.upToDate(request.last(), state.log.last());
        long term = granted ? request.term() : state.term();
        state.out.send(new PreVoteResponse(state.self(), request.from(), term, granted));
    }

    /** Handles a vote request of the current term. */
    void handle(VoteRequest request) {
        boolean granted = canVoteFor(request.from()) && state.rules.upToDate(request.last(), state.log.last());
        if (granted) {
            state.voteFor(request.from());
            state.timer.reset();
        }
        state.out.send(new VoteResponse(state.self(), request.from(), state.term(), granted));
    }

    private boolean canVoteFor(MemberId candidate) {
        return state.vote().equals(candidate)
                || (state.vote().isNone() && state.leader().isNone());
    }
}
