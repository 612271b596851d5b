package turtlelab.node.consensus.raft;

import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage.ForwardRefused;
import turtlelab.node.consensus.RaftRefusal;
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

    /** One forwarded request. */
    record Request(MemberId from, long term, long id) {}

    /**
     * @param attempt appends the proposal or returns the rejection; called only on the leader of
     *     the request's term
     */
    void received(Request request, boolean isLeader, Supplier<Optional<RaftRefusal>> attempt) {
        if (!seen.first(request.from(), request.id())) {
            return;
        }
        if (isLeader && request.term() == state.term()) {
            attempt.get().ifPresent(refusal -> reject(request, refusal));
        } else if (request.term() > termAtStart) {
            reject(request, RaftRefusal.NO_LEADER);
        }
    }

    private void reject(Request request, RaftRefusal refusal) {
        state.out.send(new ForwardRefused(state.self(), request.from(), state.term(), request.id(), refusal));
    }
}
