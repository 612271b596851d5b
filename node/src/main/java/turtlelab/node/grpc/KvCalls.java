package turtlelab.node.grpc;

import com.google.protobuf.Message;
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
import turtlelab.node.state.Rejection;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.AppliedWrite;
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
    private final ResponseBuilder responses;

    KvCalls(AuthGuard guard, RequestLimits limits, Executor readers) {
        this.guard = guard;
        this.replica = guard.replica();
        this.headers = new ResponseHeaders(replica);
        this.limits = limits;
        this.readers = readers;
        this.responses = new ResponseBuilder(readers);
    }

    CompletableFuture<RpcResult<PutResponse>> put(PutRequest request, AuthInfo auth, MemoryReservation memory) {
        return write(
                request,
                auth,
                memory,
                RequestMapper.put(request),
                (at, result) -> ResponseMapper.put(at, (KvResult.Put) result));
    }

    CompletableFuture<RpcResult<DeleteRangeResponse>> deleteRange(
            DeleteRangeRequest request, AuthInfo auth, MemoryReservation memory) {
        return write(
                request,
                auth,
                memory,
                RequestMapper.delete(request),
                (at, result) -> ResponseMapper.deleted(at, (KvResult.Deleted) result));
    }

    CompletableFuture<RpcResult<RangeResponse>> range(RangeRequest request, AuthInfo auth, MemoryReservation memory) {
        var range = RequestMapper.range(request);
        var refusal = refusal(range);
        if (refusal.isPresent()) {
            return completed(RpcResult.failed(refusal.get()));
        }
        return read(request.getSerializable(), auth, memory, range, () -> readRange(range, memory));
    }

    /** Reads a range whole, or opens it for sending in parts once it turns out to be large. */
    private RpcResult<RangeResponse> readRange(Operation.Range range, MemoryReservation memory) {
        var kv = replica.state().kv();
        var left = new AtomicLong(
                range.range().isSingle() ? Long.MAX_VALUE : RangeParts.MAX_WHOLE_BYTES / memory.copies());
        var whole = kv.range(range, bytes -> {
            long heapBytes = Math.max(bytes, RangeParts.MIN_KEY_BYTES);
            return memory.tryReserve(heapBytes) && left.addAndGet(-heapBytes) >= 0;
        });
        if (left.get() >= 0) {
            return reply(whole, result -> ranged((KvResult.Ranged) result));
        }
        return switch (kv.scan(range, memory.forScan())) {
            case RangeScan.Refused(var rejection) -> RpcResult.refused(rejection);
            case RangeScan.Open scan -> {
                memory.attach(new RangeParts(scan));
                yield RpcResult.ok(ranged(scan.summary()));
            }
        };
    }

    CompletableFuture<RpcResult<TxnResponse>> txn(TxnRequest request, AuthInfo auth, MemoryReservation memory) {
        if (!TxnRequestChecks.hasKnownCompares(request)) {
            return completed(RpcResult.failed(EtcdError.INVALID_COMPARE));
        }
        var txn = RequestMapper.txn(request, replica.state().kv().compactedRevision());
        if (!OperationCost.isReadOnly(txn)) {
            return write(request, auth, memory, txn, (at, result) -> ResponseMapper.txn(at, (KvResult.TxnDone) result));
        }
        var refusal = refusal(txn);
        if (refusal.isPresent()) {
            return completed(RpcResult.failed(refusal.get()));
        }
        return read(
                TxnRequestChecks.isSerializable(request),
                auth,
                memory,
                txn,
                () -> reply(replica.state().kv().readOnlyTxn(txn, memory), result -> done((KvResult.TxnDone) result)));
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

    private <A extends Message> CompletableFuture<RpcResult<A>> write(
            MessageLite request,
            AuthInfo auth,
            MemoryReservation memory,
            Operation operation,
            BiFunction<ResponseHeader, KvResult, A> message) {
        var refusal = refusal(operation).or(() -> tooLarge(request));
        if (refusal.isPresent()) {
            return completed(RpcResult.failed(refusal.get()));
        }
        if (OperationCost.returnsData(operation) && !memory.mayWait()) { // It cannot be refused once it is applied.
            return completed(RpcResult.failed(EtcdError.TOO_MANY_STREAMS));
        }
        var applied = replica.execute(Command.sentBy(auth, new Command.Write(operation)), memory);
        return OperationCost.isLight(operation)
                ? applied.thenCompose(outcome -> respond(outcome, memory, message))
                : applied.thenComposeAsync(outcome -> respond(outcome, memory, message), responses::execute);
    }

    private <A extends Message> CompletableFuture<RpcResult<A>> respond(
            Outcome outcome, MemoryReservation memory, BiFunction<ResponseHeader, KvResult, A> message) {
        if (outcome instanceof Outcome.Applied(ApplyResult.KvDeferred(var write, var revision), var _, var term)) {
            Function<KvResult, A> withHeader = result -> message.apply(headers.at(revision, term), result);
            return responses.finishWrite(
                    memory,
                    RpcResult.failed(EtcdError.ANSWER_TOO_LARGE),
                    () -> completed(readFromHistory(write, memory, withHeader)));
        }
        var result = RpcResult.of(outcome, applied -> written(applied, message));
        return responses.finishWrite(memory, result, () -> completed(result));
    }

    private <A> RpcResult<A> readFromHistory(
            AppliedWrite write, MemoryReservation memory, Function<KvResult, A> message) {
        var response = replica.state().kv().responseTo(write, memory);
        return response instanceof KvResponse.Refused(var rejection) && rejection == Rejection.COMPACTED
                ? RpcResult.failed(EtcdError.APPLIED_BUT_COMPACTED)
                : reply(response, message);
    }

    private <A> A written(Outcome.Applied applied, BiFunction<ResponseHeader, KvResult, A> message) {
        if (applied.result() instanceof ApplyResult.Kv(var result, var revision)) {
            return message.apply(headers.at(revision, applied.term()), result);
        }
        throw new IllegalStateException("unexpected result of a write: " + applied.result());
    }

    private <A extends Message> CompletableFuture<RpcResult<A>> read(
            boolean serializable,
            AuthInfo auth,
            MemoryReservation memory,
            Operation operation,
            Supplier<RpcResult<A>> unguarded) {
        var required = new RequiredPermission.Keys(operation);
        Supplier<RpcResult<A>> read = () -> guard.authorizedRead(auth, required, unguarded);
        var stopTimer = replica.startReadTimer(operation);
        var readIndex = serializable ? CompletableFuture.completedFuture(LOCAL_READ) : replica.readIndex();
        return readIndex
                .thenCompose(at -> readAt(at, operation, read))
                .thenCompose(first -> responses.finishRead(memory, first, () -> completed(read.get())))
                .whenComplete((_, _) -> stopTimer.run());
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

    private static <A> RpcResult<A> reply(KvResponse answer, Function<KvResult, A> message) {
        return switch (answer) {
            case KvResponse.Success(var result) -> RpcResult.ok(message.apply(result));
            case KvResponse.Deferred _ -> throw new IllegalStateException("only the apply thread defers a response");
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
