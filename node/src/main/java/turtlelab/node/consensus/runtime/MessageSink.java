package turtlelab.node.consensus.runtime;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;

/** A receiver of messages from the transport. Never blocks or throws; drops messages when full. */
public interface MessageSink {
    /** Delivers a message whose cluster, sender and recipient the transport has validated. */
    void received(RaftMessage message);

    /** Hints that the connection to a member broke or cannot be made. May be repeated. */
    void unreachable(MemberId member);
}
