package turtlelab.node.transport;

import java.time.Duration;
import java.util.Optional;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.UrlSet;

/**
 * The current state of the connection to one member.
 *
 * @param activeFor how long it has been up; empty while it is down
 * @param roundTrip of the last answered ping
 * @param problem why it is down; empty while it is up or not yet tried
 */
public record PeerStatus(Address address, Optional<Duration> activeFor, Optional<Duration> roundTrip, String problem) {
    /** A member's ID and peer URLs. */
    public record Address(MemberId id, UrlSet urls) {}

    public boolean active() {
        return activeFor.isPresent();
    }
}
