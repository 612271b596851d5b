package turtlelab.node.grpc.lease;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Headers;
import turtlelab.node.grpc.Reply;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.lease.LeaseAnswer;
import turtlelab.node.lease.Lessor;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;
import turtlelab.node.state.kv.KeyRange;

/** The unary calls of etcd's Lease service. */
public final class LeaseCalls {
    private static final int NO_LEASE = -1;

    private final Guard guard;
    private final Lessor lessor;
    private final Headers headers;
    private final Executor readers;

    /**
 * Creates the calls.
 * @param readers runs potentially large reads
 */
    public LeaseCalls(Guard guard, Lessor lessor, Executor readers) {
        this.guard = guard;
        this.lessor = lessor;
        this.headers = new Headers(guard.replica());
        this.readers = readers;
    }

    public CompletableFuture<Reply<LeaseGrantResponse>> grant(
            LeaseGrantRequest request, Asker asker) {
        return lessor.grant(request.getID(), request.getTTL(), asker)
                .thenApply(
                        grant ->
                                Reply.of(
                                        grant.outcome(),
                                        _ ->
                                                LeaseGrantResponse.newBuilder()
                                                        .setHeader(headers.now())
                                                        .setID(grant.id())
                                                        .setTTL(grant.ttlSeconds())
                                                        .build()));
    }

    public CompletableFuture<Reply<LeaseRevokeResponse>> revoke(
            LeaseRevokeRequest request, Asker asker) {
        return lessor.revoke(request.getID(), asker)
                .thenApply(
                        outcome ->
                                Reply.of(
                                        outcome,
                                        _ ->
                                                LeaseRevokeResponse.newBuilder()
                                                        .setHeader(headers.now())
                                                        .build()));
    }

    public CompletableFuture<Reply<LeaseTimeToLiveResponse>> timeToLive(
            LeaseTimeToLiveRequest request, Asker asker) {
        return lessor.timeToLive(request.getID(), request.getKeys())
                .thenApplyAsync(
                        answer ->
                                guard.reading(
                                        asker,
                                        toBeTold(answer),
                                        () -> told(request.getID(), answer)),
                        readers);
    }

    public CompletableFuture<Reply<DynamicMessage>> leases(DynamicMessage request, Asker asker) {
        return CompletableFuture.supplyAsync(
                () -> guard.reading(asker, new Demand.AllLeases(), this::list), readers);
    }

    private Reply<DynamicMessage> list() {
        return Reply.ok(LeaseListing.response(headers.now(), lessor.list()));
    }

    private Reply<LeaseTimeToLiveResponse> told(long id, LeaseAnswer answer) {
        var response = LeaseTimeToLiveResponse.newBuilder().setHeader(headers.now()).setID(id);
        return switch (answer) {
            case LeaseAnswer.Running(var left, var granted, var keys) -> {
                response.setTTL(left).setGrantedTTL(granted);
                keys.forEach(key -> response.addKeys(UnsafeByteOperations.unsafeWrap(key.raw())));
                yield Reply.ok(response.build());
            }
            case LeaseAnswer.Gone _ -> Reply.ok(response.setTTL(NO_LEASE).build());
            case LeaseAnswer.Failed(var reason) -> Reply.failed(EtcdError.of(reason));
            case LeaseAnswer.TimedOut _ -> Reply.failed(EtcdError.TIMED_OUT);
        };
    }

    /**
 * Authorization uses the keys that the leader returned, not the local ones.
 */
    private static Demand toBeTold(LeaseAnswer answer) {
        return answer instanceof LeaseAnswer.Running(_, _, var keys) && !keys.isEmpty()
                ? Demand.reading(keys.stream().map(KeyRange::single).toList())
                : Demand.Rank.ANY_USER;
    }
}
