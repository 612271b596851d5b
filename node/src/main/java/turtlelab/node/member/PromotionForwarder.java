package turtlelab.node.member;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.Rejection;

/**
 * A client that forwards learner promotions to the leader. Its futures complete within the request
 * deadline.
 */
public interface PromotionForwarder {
    /** Asks the leader to promote a learner. */
    CompletableFuture<Reply> promote(MemberInfo leader, MemberId learner);

    /**
     * The leader's reply.
     *
     * @param reached whether it responded; if not, the outcome is unknown
     * @param rejection empty if the learner is now a voter
     */
    record Reply(boolean reached, Optional<Rejection> rejection) {}
}
