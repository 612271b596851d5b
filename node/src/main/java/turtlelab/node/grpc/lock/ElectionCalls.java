package turtlelab.node.grpc.lock;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.CampaignResponse;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ProclaimResponse;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.ResignResponse;
import io.etcd.jetcd.api.ResponseHeader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Headers;
import turtlelab.node.grpc.Reply;
import turtlelab.node.grpc.ToWire;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.lock.WaitingCall.Client;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.queue.Entry;
import turtlelab.node.lease.queue.Place;
import turtlelab.node.lease.queue.Queues;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.Result;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;
import turtlelab.node.state.kv.KeyValue;
import turtlelab.node.state.kv.KvResult;

/** The calls of etcd's Election service. */
public final class ElectionCalls {
    private final Guard guard;
    private final Queues queues;
    private final Headers headers;

    public ElectionCalls(Guard guard, Queues queues) {
        this.guard = guard;
        this.queues = queues;
        this.headers = new Headers(guard.replica());
    }

    /** Waits until the candidate leads. */
    public StreamServer<CampaignRequest, CampaignResponse> campaign() {
        return new WaitingCall<>(
                "campaign",
                guard,
                it -> Demand.readingAndWriting(Queues.keysOf(bytes(it.getName()))),
                this::campaign);
    }

    /**
 * Streams the current leader and every later change.
 */
    public StreamServer<LeaderRequest, LeaderResponse> observe() {
        return new WaitingCall<>(
                "observe",
                guard,
                ElectionCalls::toLookAt,
                (request, client) ->
                        queues.observe(
                                bytes(request.getName()),
                                (leader, revision) -> client.send(told(leader, revision)),
                                client.waiter()));
    }

    private void campaign(CampaignRequest request, Client<CampaignResponse> client)
            throws InterruptedException {
        var entry =
                queues.as(client.asker())
                        .enter(
                                bytes(request.getName()),
                                request.getLease(),
                                bytes(request.getValue()));
        switch (entry) {
            case Entry.Failed(var outcome) -> client.fail(Errors.of(outcome));
            case Entry.Taken taken -> {
                if (Turn.await(queues.as(client.asker()), taken, client.waiter()).isPresent()) {
                    // As in etcd, the revision of the candidate's put, however long it waited.
                    var header = headers.at(taken.revision());
                    client.finish(elected(request, taken.place(), header));
                } else {
                    client.fail(EtcdError.SESSION_EXPIRED);
                }
            }
        }
    }

    private static CampaignResponse elected(
            CampaignRequest request, Place place, ResponseHeader header) {
        return CampaignResponse.newBuilder()
                .setHeader(header)
                .setLeader(
                        LeaderKey.newBuilder()
                                .setName(request.getName())
                                .setKey(UnsafeByteOperations.unsafeWrap(place.key().raw()))
                                .setRev(place.createRevision())
                                .setLease(place.lease()))
                .build();
    }

    /**
 * Updates the leader's value, if it is still the leader.
 */
    public CompletableFuture<Reply<ProclaimResponse>> proclaim(
            ProclaimRequest request, Asker asker) {
        if (!request.hasLeader()) {
            return failed(EtcdError.NO_LEADER_FIELD);
        }
        if (request.getLeader().getKey().isEmpty()) {
            return failed(EtcdError.NO_LOCK_KEY);
        }
        return queues.as(asker)
                .set(place(request.getLeader()), bytes(request.getValue()))
                .thenApply(
                        outcome ->
                                outcome instanceof Outcome.Applied done && isDone(done)
                                        ? Reply.ok(
                                                ProclaimResponse.newBuilder()
                                                        .setHeader(headers.of(done))
                                                        .build())
                                        : Reply.failed(Errors.of(outcome)));
    }

    private static boolean isDone(Outcome.Applied outcome) {
        return outcome.result() instanceof Result.Kv(KvResult.TxnDone(var succeeded, _, _), _)
                && succeeded;
    }

    /**
 * Returns the current leader.
 */
    public CompletableFuture<Reply<LeaderResponse>> leader(LeaderRequest request, Asker asker) {
        Supplier<Reply<LeaderResponse>> look = () -> leader(queues.first(bytes(request.getName())));
        return guard.upToDate(
                        () ->
                                CompletableFuture.completedFuture(
                                        guard.reading(asker, toLookAt(request), look)))
                .thenApply(Errors::in);
    }

    private Reply<LeaderResponse> leader(Queues.Look look) {
        return look.found()
                .map(leader -> Reply.ok(told(leader, look.revision())))
                .orElse(Reply.failed(EtcdError.NOBODY_ELECTED));
    }

    /**
 * Gives up leadership; succeeds even if it was already lost.
 */
    public CompletableFuture<Reply<ResignResponse>> resign(ResignRequest request, Asker asker) {
        if (!request.hasLeader()) {
            return failed(EtcdError.NO_LEADER_FIELD);
        }
        if (request.getLeader().getKey().isEmpty()) {
            return failed(EtcdError.NO_LOCK_KEY);
        }
        return queues.as(asker)
                .leave(place(request.getLeader()))
                .thenApply(
                        outcome ->
                                Reply.of(
                                        outcome,
                                        resigned ->
                                                ResignResponse.newBuilder()
                                                        .setHeader(headers.of(resigned))
                                                        .build()))
                .thenApply(Errors::in);
    }

    private LeaderResponse told(KeyValue leader, long revision) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.at(revision))
                .setKv(ToWire.keyValue(leader))
                .build();
    }

    private static Place place(LeaderKey leader) {
        var folder = bytes(leader.getName());
        return new Place(folder, bytes(leader.getKey()), leader.getRev(), leader.getLease(), false);
    }

    private static Bytes bytes(ByteString string) {
        return Bytes.wrap(string.toByteArray());
    }

    private static <A> CompletableFuture<Reply<A>> failed(EtcdError error) {
        return CompletableFuture.completedFuture(Reply.failed(error));
    }

    private static Demand toLookAt(LeaderRequest request) {
        return Demand.reading(List.of(Queues.keysOf(bytes(request.getName()))));
    }
}
