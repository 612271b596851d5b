package turtlelab.node.consensus.raft;

import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Message.ForwardRefused;
import turtlelab.node.consensus.Refusal;
import turtlelab.node.consensus.raft.tally.SeenRequests;

/**
 * A handler for proposals forwarded by followers. It ignores duplicates, and rejects a proposal only if this node certainly never accepted it. That is unknown for terms from before a restart.
 */
final class Forwards {
    private final Core core;
    private final SeenRequests seen = new SeenRequests();
    private final long termAtStart;

    Forwards(Core core) {
        this.core = core;
        this.termAtStart = core.term();
    }

    /** One forwarded request. */
    record Request(MemberId from, long term, long id) {}

    /**
 * 
 * @param attempt appends the proposal or returns the rejection; called only on the leader of the request's term
 */
    void received(Request request, boolean leads, Supplier<Optional<Refusal>> attempt) {
        if (!seen.first(request.from(), request.id())) {
            return;
        }
        if (leads && request.term() == core.term()) {
            attempt.get().ifPresent(refusal -> refuse(request, refusal));
        } else if (request.term() > termAtStart) {
            refuse(request, Refusal.NO_LEADER);
        }
    }

    private void refuse(Request request, Refusal refusal) {
        core.out.send(
                new ForwardRefused(
                        core.self(), request.from(), core.term(), request.id(), refusal));
    }
}
