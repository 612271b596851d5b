package turtlelab.node.consensus.raft;

import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.ForwardRefused;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;
import turtlelab.node.consensus.raft.tracker.SeenRequests;

/**
 * A handler for proposals forwarded by followers. It ignores duplicates, and rejects a proposal
 * only if this node certainly never accepted it. That is unknown for terms from before a restart.
 */
final class ForwardedProposals {
    private final RaftState state;
    private final SeenRequests seen = new SeenRequests();
    private final long termAtStart;

    ForwardedProposals(RaftState state) {
        this.state = state;
        this.termAtStart = state.term();
    }

    /**
     * @param attempt appends the proposal or returns the rejection; called only on the leader of
     *     the request's term
     */
    void received(RaftMessage request, long id, boolean isLeader, Supplier<Optional<RaftRefusal>> attempt) {
        if (!seen.first(request.from(), id)) {
            state.rejections.add(request, Reason.DUPLICATE);
        } else if (isLeader && request.term() == state.term()) {
            var refusal = attempt.get();
            if (refusal.isPresent()) {
                state.rejections.add(request, Reason.PROPOSAL_REFUSED, refusal.get());
                reject(request, id, refusal.get());
            }
        } else {
            state.rejections.add(request, Reason.NOT_LEADING, request.term());
            if (request.term() > termAtStart) {
                reject(request, id, RaftRefusal.NO_LEADER);
            }
        }
    }

    private void reject(RaftMessage request, long id, RaftRefusal refusal) {
        state.out.send(new ForwardRefused(state.self(), request.from(), state.term(), id, refusal));
    }
}
