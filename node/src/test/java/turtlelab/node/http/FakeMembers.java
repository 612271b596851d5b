package turtlelab.node.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.MemberTable;

/**
 * A fake that sends membership changes straight to the replica, without checks. {@link
 * #setNextResult} overrides one result.
 */
public final class FakeMembers implements MemberService {
    private final Replica replica;
    private Optional<Response> next = Optional.empty();
    private final List<CompletableFuture<Response>> stalled = new ArrayList<>();
    private boolean stalls;
    private long nextId = 0xa1;

    public FakeMembers(Replica replica) {
        this.replica = replica;
    }

    /** Sets the result of the next change. */
    synchronized void setNextResult(Response result) {
        next = Optional.of(result);
    }

    /** From now on requests for changes wait until {@link #resume}. */
    synchronized void stall() {
        stalls = true;
    }

    /** How many requests wait. */
    synchronized int waiting() {
        return stalled.size();
    }

    /** Completes all waiting requests with an unknown outcome. */
    synchronized void resume() {
        stalls = false;
        var unknown = new Response.Failed(new Outcome.Change.Unknown(Outcome.Reason.TIMED_OUT));
        stalled.forEach(result -> result.complete(unknown));
    }

    @Override
    public MemberTable list() {
        return replica.state().members();
    }

    @Override
    public Optional<MemberTable.MemberInfo> leader() {
        return list().find(replica.status().leader());
    }

    @Override
    public synchronized CompletableFuture<Response> add(List<String> peerUrls, boolean learner) {
        var id = new MemberId(nextId++);
        return change(
                learner ? new MembershipChange.AddLearner(id, peerUrls) : new MembershipChange.AddVoter(id, peerUrls));
    }

    @Override
    public CompletableFuture<Response> remove(MemberId id) {
        return change(new MembershipChange.Remove(id));
    }

    @Override
    public CompletableFuture<Response> update(MemberId id, List<String> peerUrls) {
        return change(new MembershipChange.Update(id, peerUrls));
    }

    @Override
    public CompletableFuture<Response> promote(MemberId id) {
        return change(new MembershipChange.Promote(id));
    }

    private synchronized CompletableFuture<Response> change(MembershipChange change) {
        if (stalls) {
            stalled.add(new CompletableFuture<>());
            return stalled.getLast();
        }
        if (next.isPresent()) {
            var result = next.get();
            next = Optional.empty();
            return CompletableFuture.completedFuture(result);
        }
        var before = list().find(change.id());
        return replica.change(change).thenApply(outcome -> result(change, before, outcome));
    }

    private Response result(MembershipChange change, Optional<MemberTable.MemberInfo> before, Outcome.Change outcome) {
        return outcome instanceof Outcome.Change.Changed
                ? new Response.Changed(list().find(change.id()).or(() -> before).orElseThrow(), list())
                : new Response.Failed(outcome);
    }
}
