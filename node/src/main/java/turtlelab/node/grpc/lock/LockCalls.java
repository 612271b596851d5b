package turtlelab.node.grpc.lock;

import com.google.protobuf.UnsafeByteOperations;
import java.util.concurrent.CompletableFuture;
import turtlelab.api.LockRequest;
import turtlelab.api.LockResponse;
import turtlelab.api.UnlockRequest;
import turtlelab.api.UnlockResponse;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.lock.BlockingCall.Client;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.lease.concurrency.EnqueueResult;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;

/**
 * The calls of etcd's Lock service. A lock requested without a lease gets a one-minute lease, which
 * is kept alive only while the call waits.
 */
public final class LockCalls {
    private final AuthGuard guard;
    private final LockQueues queues;
    private final ResponseHeaders headers;

    public LockCalls(AuthGuard guard, LockQueues queues) {
        this.guard = guard;
        this.queues = queues;
        this.headers = new ResponseHeaders(guard.replica());
    }

    /** Waits until the lock is held. A client that disconnects leaves the queue. */
    public StreamServer<LockRequest, LockResponse> lock(OpenStreams streams) {
        return new BlockingCall<>(
                "lock",
                guard,
                streams,
                it -> RequiredPermission.readingAndWriting(
                        LockQueues.keysOf(Bytes.wrap(it.getName().toByteArray()))),
                this::lock);
    }

    private void lock(LockRequest request, Client<LockResponse> client) throws InterruptedException {
        var name = Bytes.wrap(request.getName().toByteArray());
        switch (queues.as(client.auth()).enqueue(name, request.getLease(), Bytes.EMPTY)) {
            case EnqueueResult.Failed(var outcome) -> client.fail(LockErrors.of(outcome));
            case EnqueueResult.Queued queued -> {
                var free = LockWait.await(queues.as(client.auth()), queued, client.waiter());
                if (free.isPresent()) {
                    var key = queued.lockKey().key();
                    client.finish(LockResponse.newBuilder()
                            .setHeader(headers.at(free.getAsLong()))
                            .setKey(UnsafeByteOperations.unsafeWrap(key.raw()))
                            .build());
                } else {
                    client.fail(EtcdError.SESSION_EXPIRED);
                }
            }
        }
    }

    /** Deletes the key of a lock, regardless of its owner. */
    public CompletableFuture<RpcResult<UnlockResponse>> unlock(UnlockRequest request, AuthInfo auth) {
        var key = Bytes.wrap(request.getKey().toByteArray());
        if (key.isEmpty()) {
            return CompletableFuture.completedFuture(RpcResult.failed(EtcdError.NO_LOCK_KEY));
        }
        var delete = new Operation.Delete(KeyRange.single(key), false);
        return guard.replica()
                .execute(Command.sentBy(auth, new Command.Write(delete)))
                .thenApply(outcome -> RpcResult.of(
                        outcome,
                        deleted -> UnlockResponse.newBuilder()
                                .setHeader(headers.of(deleted))
                                .build()))
                .thenApply(LockErrors::translate);
    }
}
