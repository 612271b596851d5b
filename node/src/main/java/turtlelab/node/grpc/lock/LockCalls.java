package turtlelab.node.grpc.lock;

import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Headers;
import turtlelab.node.grpc.Reply;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.lock.WaitingCall.Client;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.queue.Entry;
import turtlelab.node.lease.queue.Queues;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.Operation;

/**
 * The calls of etcd's Lock service. A lock requested without a lease gets a one-minute lease, which is kept alive only while the call waits.
 */
public final class LockCalls {
    private final Guard guard;
    private final Queues queues;
    private final Headers headers;

    public LockCalls(Guard guard, Queues queues) {
        this.guard = guard;
        this.queues = queues;
        this.headers = new Headers(guard.replica());
    }

    /**
 * Waits until the lock is held. A client that disconnects leaves the queue.
 */
    public StreamServer<LockRequest, LockResponse> lock() {
        return new WaitingCall<>(
                "lock",
                guard,
                it ->
                        Demand.readingAndWriting(
                                Queues.keysOf(Bytes.wrap(it.getName().toByteArray()))),
                this::lock);
    }

    private void lock(LockRequest request, Client<LockResponse> client)
            throws InterruptedException {
        var name = Bytes.wrap(request.getName().toByteArray());
        switch (queues.as(client.asker()).enter(name, request.getLease(), Bytes.EMPTY)) {
            case Entry.Failed(var outcome) -> client.fail(Errors.of(outcome));
            case Entry.Taken taken -> {
                var free = Turn.await(queues.as(client.asker()), taken, client.waiter());
                if (free.isPresent()) {
                    var key = taken.place().key();
                    client.finish(
                            LockResponse.newBuilder()
                                    .setHeader(headers.at(free.getAsLong()))
                                    .setKey(UnsafeByteOperations.unsafeWrap(key.raw()))
                                    .build());
                } else {
                    client.fail(EtcdError.SESSION_EXPIRED);
                }
            }
        }
    }

    /**
 * Deletes the key of a lock, regardless of its owner.
 */
    public CompletableFuture<Reply<UnlockResponse>> unlock(UnlockRequest request, Asker asker) {
        var key = Bytes.wrap(request.getKey().toByteArray());
        if (key.isEmpty()) {
            return CompletableFuture.completedFuture(Reply.failed(EtcdError.NO_LOCK_KEY));
        }
        var delete = new Operation.Delete(KeyRange.single(key), false);
        return guard.replica()
                .execute(Command.sentBy(asker, new Command.Write(delete)))
                .thenApply(
                        outcome ->
                                Reply.of(
                                        outcome,
                                        deleted ->
                                                UnlockResponse.newBuilder()
                                                        .setHeader(headers.of(deleted))
                                                        .build()))
                .thenApply(Errors::in);
    }
}
