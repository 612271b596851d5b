package turtlelab.node.maintenance.corruption;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.corruption.StateHashes;

/** A client for other members' state hashes. */
public interface StateHashClient {
    /**
     * Requests a member's hashes; empty if it does not respond in time, lacks that checkpoint, or
     * runs a version without this call. Completes soon after the timeout at the latest.
     */
    CompletableFuture<Optional<StateHashes>> hashes(MemberInfo member, StateHashes.Request request, Duration timeout);
}
