package turtlelab.common.membership.auto;

import java.util.Collections;
import java.util.List;

/**
 * A host that offers to be a member.
 *
 * @param zone its zone; empty if unspecified
 * @param since the create revision of its offer; the lowest is the oldest
 */
public record Volunteer(String name, List<String> peerUrls, String zone, long since) {
    public Volunteer {
        peerUrls = peerUrls.stream().sorted().toList();
    }

    /** Whether the member shares a peer URL with this host. */
    boolean matches(ObservedMember member) {
        return !Collections.disjoint(peerUrls, member.peerUrls());
    }
}
