package turtlelab.node.grpc;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.api.CompactionRequest;
import turtlelab.api.CompactionResponse;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.TxnRequest;
import turtlelab.api.TxnResponse;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.replica.NonBlockingRead;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.OperationValidator;
import turtlelab.node.state.mvcc.RangeScan;

/**
 * The calls of etcd's KV service. Writes go through {@link Replica#execute}, linearizable reads
 * wait for a ReadIndex, and serializable reads run at once. Small responses are built on the thread
 * that completes the replica's future, saving a hand-off; potentially large ones on the reader
 * threads.
 */
final class KvCalls {
    private static final Outcome.ReadIndex LOCAL_READ = new Outcome.ReadIndex(Optional.empty(), false);

    private final AuthGuard guard;
    private final Replica replica;
    private final ResponseHeaders headers;
    private final RequestLimits limits;
    private final Executor readers;
    private final ResponseMemoryPool responseBudget;

    KvCalls(AuthGuard guard, RequestLimits limits, Executor readers, ResponseMemoryPool responseBudget) {
        this.guard = guard;
        this.replica = guard.replica();
        this.headers = new ResponseHeaders(replica);
        this.limits = limits;
        this.readers = readers;
        this.responseBudget = responseBudget;
    }

    CompletableFuture<RpcResult<PutResponse>> put(PutRequest request, AuthInfo auth) {
        return write(
                request,
                auth,
                RequestMapper.put(request),
                (at, result) -> ResponseMapper.put(at, (KvResult.Put) result));
    }

    CompletableFuture<RpcResult<DeleteRangeResponse>> deleteRange(DeleteRangeRequest request, AuthInfo auth) {
        return write(
                request,
                auth,
                RequestMapper.delete(request),
                (at, result) -> ResponseMapper.deleted(at, (KvResult.Deleted) result));
    }

    CompletableFuture<RpcResult<RangeResponse>> range(RangeRequest request, AuthInfo auth) {
        var range = RequestMapper.range(request);
        var refusal = refusal(range);
        if (refusal.isPresent()) {
            return completed(RpcResult.failed(refusal.get()));
        }
        return read(request.getSerializable(), auth, range, share -> readRange(range, share));
    }

    /** Reads a range whole, or opens it for sending in parts once it turns out to be large. */
    private RpcResult<RangeResponse> readRange(Operation.Range range, ResponseMemoryPool.Share share) {
        var kv = replica.state().kv();
        var left = new AtomicLong(range.range().isSingle() ? Long.MAX_VALUE : RangeParts.MAX_WHOLE_BYTES);
        var whole = kv.range(range, bytes -> {
            long heapBytes = Math.max(bytes, RangeParts.MIN_KEY_BYTES);
            return share.tryReserve(heapBytes) && left.addAndGet(-heapBytes) >= 0;
        });
        if (left.get() >= 0) {
            return reply(whole, result -> ranged((KvResult.Ranged) result));
        }
        return switch (kv.scan(range, share)) {
            case RangeScan.Refused(var rejection) -> RpcResult.refused(rejection);
            case RangeScan.Open scan -> {
                share.attach(new RangeParts(scan));
                yield RpcResult.ok(ranged(scan.summary()));
            }
        };
    }

    CompletableFuture<RpcResult<TxnResponse>> txn(TxnRequest request, AuthInfo auth) {
        if (!TxnRequestChecks.hasKnownCompares(request)) {
            return completed(RpcResult.failed(EtcdError.INVALID_COMPARE));
        }
        var txn = RequestMapper.txn(request, replica.state().kv().compactedRevision());
        if (!OperationCost.isReadOnly(txn)) {
            return write(request, auth, txn, (at, result) -> ResponseMapper.txn(at, (KvResult.TxnDone) result));
        }
        var refusal = refusal(txn);
        if (refusal.isPresent()) {
            return completed(RpcResult.failed(refusal.get()));
        }
        return read(
                TxnRequestChecks.isSerializable(request),
                auth,
                txn,
                budget -> reply(
                        replica.state().kv().readOnlyTxn(txn, budget), result -> done((KvResult.TxnDone) result)));
    }

    CompletableFuture<RpcResult<CompactionResponse>> compact(CompactionRequest request, AuthInfo auth) {
        return replica.execute(Command.sentBy(auth, new Command.Compact(request.getRevision())))
                .thenCompose(outcome -> request.getPhysical() && isDone(outcome)
                        ? replica.maintenance().compacted().thenApply(_ -> outcome)
                        : CompletableFuture.completedFuture(outcome))
                .thenApply(outcome -> RpcResult.of(outcome, _ -> compacted()));
    }

    private static boolean isDone(Outcome outcome) {
        return outcome instanceof Outcome.Applied(ApplyResult.Done _, var _, var _);
    }

    private CompactionResponse compacted() {
        return CompactionResponse.newBuilder().setHeader(headers.now()).build();
    }

    private RangeResponse ranged(KvResult.Ranged ranged) {
        return ResponseMapper.ranged(headers.at(ranged.revision()), ranged);
    }

    private TxnResponse done(KvResult.TxnDone txn) {
        return ResponseMapper.txn(headers.at(txn.revision()), txn);
    }

    private <A> CompletableFuture<RpcResult<A>> write(
            MessageLite request, AuthInfo auth, Operation operation, BiFunction<ResponseHeader, KvResult, A> message) {
        var refusal = refusal(operation).or(() -> tooLarge(request));
        if (refusal.isPresent()) {
            return completed(RpcResult.failed(refusal.get()));
        }
        return withBudget(share -> on(
                OperationCost.isLight(operation),
                replica.execute(Command.sentBy(auth, new Command.Write(operation)), share),
                outcome -> RpcResult.of(outcome, applied -> written(applied, message))));
    }

    private <A> A written(Outcome.Applied applied, BiFunction<ResponseHeader, KvResult, A> message) {
        if (applied.result() instanceof ApplyResult.Kv(var result, var revision)) {
            return message.apply(headers.at(revision, applied.term()), result);
        }
        throw new IllegalStateException("unexpected result of a write: " + applied.result());
    }

    private <A> CompletableFuture<RpcResult<A>> read(
            boolean serializable,
            AuthInfo auth,
            Operation operation,
            Function<ResponseMemoryPool.Share, RpcResult<A>> unguarded) {
        var required = new RequiredPermission.Keys(operation);
        Function<ResponseMemoryPool.Share, RpcResult<A>> read =
                budget -> guard.authorizedRead(auth, required, () -> unguarded.apply(budget));
        var stopTimer = replica.startReadTimer(operation);
        var readIndex = serializable ? CompletableFuture.completedFuture(LOCAL_READ) : replica.readIndex();
        return withBudget(share -> readIndex
                .thenCompose(at -> readAt(at, operation, () -> read.apply(share)))
                .thenCompose(rpcResult -> retryWithBudget(share, rpcResult, read))
                .whenComplete((_, _) -> stopTimer.run()));
    }

    private <A> CompletableFuture<RpcResult<A>> readAt(
            Outcome.ReadIndex at, Operation operation, Supplier<RpcResult<A>> read) {
        if (!at.confirmed()) {
            return completed(RpcResult.failed(EtcdError.of(at)));
        }
        return OperationCost.isLight(operation)
                ? NonBlockingRead.runOrHandOff(read, readers)
                : CompletableFuture.supplyAsync(read, readers);
    }

    /** Retries a read each time more response memory is granted. */
    private <A> CompletableFuture<RpcResult<A>> retryWithBudget(
            ResponseMemoryPool.Share share,
            RpcResult<A> rpcResult,
            Function<ResponseMemoryPool.Share, RpcResult<A>> read) {
        if (!(rpcResult instanceof RpcResult.Failed<A>(var error)) || error != EtcdError.ANSWERS_CROWDED) {
            return completed(rpcResult);
        }
        return share.awaitMore()
                .thenComposeAsync(
                        granted -> granted
                                ? retryWithBudget(share, read.apply(share), read)
                                : completed(RpcResult.<A>failed(EtcdError.READS_CROWDED)),
                        readers);
    }

    /** Runs a call with a share of the response budget, which is released if the call fails. */
    private <A> CompletableFuture<RpcResult<A>> withBudget(
            Function<ResponseMemoryPool.Share, CompletableFuture<RpcResult<A>>> call) {
        var share = responseBudget.share();
        return call.apply(share)
                .whenComplete((rpcResult, _) -> {
                    if (!(rpcResult instanceof RpcResult.Ok<A>)) {
                        share.close();
                    }
                })
                .thenApply(rpcResult -> rpcResult instanceof RpcResult.Ok<A>(var message, var _)
                        ? new RpcResult.Ok<>(message, share)
                        : rpcResult);
    }

    private <T, A> CompletableFuture<RpcResult<A>> on(
            boolean light, CompletableFuture<T> future, Function<T, RpcResult<A>> then) {
        return light ? future.thenApply(then) : future.thenApplyAsync(then, readers);
    }

    private static <A> RpcResult<A> reply(KvResponse answer, Function<KvResult, A> message) {
        return switch (answer) {
            case KvResponse.Success(var result) -> RpcResult.ok(message.apply(result));
            case KvResponse.Refused(var rejection) -> RpcResult.refused(rejection);
        };
    }

    private Optional<EtcdError> refusal(Operation operation) {
        return OperationValidator.rejection(operation, limits.maxTxnOps()).map(EtcdError::of);
    }

    private Optional<EtcdError> tooLarge(MessageLite request) {
        return request.getSerializedSize() > limits.maxRequestBytes()
                ? Optional.of(EtcdError.REQUEST_TOO_LARGE)
                : Optional.empty();
    }

    private static <A> CompletableFuture<RpcResult<A>> completed(RpcResult<A> rpcResult) {
        return CompletableFuture.completedFuture(rpcResult);
    }
}
