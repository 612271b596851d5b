package turtlelab.node.member;

import java.time.Duration;
import java.util.Optional;
import turtlelab.node.base.MemberId;

/** A view of the connection state to other members. */
public interface PeerConnectivity {
    /** How long the connection to a member has been up; empty while it is down. */
    Optional<Duration> activeFor(MemberId peer);
}
