package turtlelab.node.transport;

import java.time.Duration;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;

/** A listener for peer transport events. Called on event loops: must not block or throw. */
public interface PeerListener {
    /** A whole, well-formed message to this member from a member of this cluster. */
    void received(RaftMessage message);

    /** The connection to a member broke or could not be made: what was sent may be lost. */
    void unreachable(MemberId peer);

    /** A member has answered a ping. */
    void pongReceived(MemberId peer, Duration roundTrip);

    /** Another member reports that this one was permanently removed. */
    void removed();
}
