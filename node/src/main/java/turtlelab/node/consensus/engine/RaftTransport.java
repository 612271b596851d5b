package turtlelab.node.consensus.engine;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftMessage;

/**
 * A transport for messages to other members. {@code send} never blocks and never throws; it may
 * lose, delay, duplicate and reorder. Its queues are bounded, and drop what does not fit.
 */
public interface RaftTransport {
    void send(MemberId to, RaftMessage message);

    /** The members to be reached from now on, with their URLs; called when a change is applied. */
    void membershipChanged(Membership membership);
}
