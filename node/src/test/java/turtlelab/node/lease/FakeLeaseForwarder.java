package turtlelab.node.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.state.MemberTable.MemberInfo;

/** A fake leader that responds when the test says so. */
final class FakeLeaseForwarder implements LeaseForwarder {
    final List<List<Long>> asked = new ArrayList<>();
    private CompletableFuture<Optional<List<LeaseResult>>> next = new CompletableFuture<>();

    @Override
    public CompletableFuture<Optional<List<LeaseResult>>> keepAlive(MemberInfo leader, List<Long> leases) {
        asked.add(leases);
        next = new CompletableFuture<>();
        return next;
    }

    @Override
    public CompletableFuture<Optional<List<LeaseResult>>> timeToLive(MemberInfo leader, TimeToLiveRequest request) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    void respond(LeaseResult... results) {
        next.complete(Optional.of(List.of(results)));
    }

    void dropRequest() {
        next.complete(Optional.empty());
    }
}
