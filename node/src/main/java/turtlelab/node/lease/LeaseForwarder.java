package turtlelab.node.lease;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.state.MemberTable.MemberInfo;

/**
 * A client that forwards lease requests to the leader. Its futures never fail and complete within
 * seconds; they are empty if the member did not respond or is not the leader.
 */
public interface LeaseForwarder {
    /** Renews leases. Returns one result per lease, in order. */
    CompletableFuture<Optional<List<LeaseResult>>> keepAlive(MemberInfo leader, List<Long> leases);

    /** Queries the remaining TTL of a lease. */
    CompletableFuture<Optional<List<LeaseResult>>> timeToLive(MemberInfo leader, TimeToLiveRequest request);
}
