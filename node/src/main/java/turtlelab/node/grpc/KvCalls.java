package turtlelab.node.grpc;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.room.AnswerBudget;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.AnswerRoom;
import turtlelab.node.state.Command;
import turtlelab.node.state.Result;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.Demand;
import turtlelab.node.state.kv.KvAnswer;
import turtlelab.node.state.kv.KvResult;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.kv.OperationCheck;

/**
 * The calls of etcd's KV service. Writes go through {@link Replica#execute}, linearizable reads wait for a ReadIndex, and serializable reads run at once. Small responses are built on the thread that completes the replica's future, saving a hand-off; potentially large ones on the reader threads.
 */
final class KvCalls {
    private static final Outcome.ReadPoint HERE_AND_NOW =
            new Outcome.ReadPoint(Optional.empty(), false);

    private final Guard guard;
    private final Replica replica;
    private final Headers headers;
    private final RequestLimits limits;
    private final Executor readers;
    private final AnswerBudget answers;

    KvCalls(Guard guard, RequestLimits limits, Executor readers) {
        this.guard = guard;
        this.replica = guard.replica();
        this.headers = new Headers(replica);
        this.limits = limits;
        this.readers = readers;
        this.answers = new AnswerBudget(limits.answerBytes(), limits.patience());
    }

    CompletableFuture<Reply<PutResponse>> put(PutRequest request, Asker asker) {
        return write(
                request,
                asker,
                FromWire.put(request),
                (at, result) -> ToWire.put(at, (KvResult.Put) result));
    }

    CompletableFuture<Reply<DeleteRangeResponse>> deleteRange(
            DeleteRangeRequest request, Asker asker) {
        return write(
                request,
                asker,
                FromWire.delete(request),
                (at, result) -> ToWire.deleted(at, (KvResult.Deleted) result));
    }

    CompletableFuture<Reply<RangeResponse>> range(RangeRequest request, Asker asker) {
        var range = FromWire.range(request);
        var refusal = refusal(range);
        if (refusal.isPresent()) {
            return answer(Reply.failed(refusal.get()));
        }
        return read(
                request.getSerializable(),
                asker,
                range,
                room ->
                        reply(
                                replica.state().kv().range(range, room),
                                result -> ranged((KvResult.Ranged) result)));
    }

    CompletableFuture<Reply<TxnResponse>> txn(TxnRequest request, Asker asker) {
        if (!TxnShape.hasKnownCompares(request)) {
            return answer(Reply.failed(EtcdError.INVALID_COMPARE));
        }
        var txn = FromWire.txn(request, replica.state().kv().compactedRevision());
        if (!Weight.isReadOnly(txn)) {
            return write(
                    request, asker, txn, (at, result) -> ToWire.txn(at, (KvResult.TxnDone) result));
        }
        var refusal = refusal(txn);
        if (refusal.isPresent()) {
            return answer(Reply.failed(refusal.get()));
        }
        return read(
                TxnShape.isSerializable(request),
                asker,
                txn,
                room ->
                        reply(
                                replica.state().kv().readOnlyTxn(txn, room),
                                result -> done((KvResult.TxnDone) result)));
    }

    CompletableFuture<Reply<CompactionResponse>> compact(CompactionRequest request, Asker asker) {
        return replica.execute(Command.sentBy(asker, new Command.Compact(request.getRevision())))
                .thenCompose(
                        outcome ->
                                request.getPhysical() && isDone(outcome)
                                        ? replica.upkeep().compacted().thenApply(_ -> outcome)
                                        : CompletableFuture.completedFuture(outcome))
                .thenApply(outcome -> Reply.of(outcome, _ -> compacted()));
    }

    private static boolean isDone(Outcome outcome) {
        return outcome instanceof Outcome.Applied(Result.Done _, _, _);
    }

    private CompactionResponse compacted() {
        return CompactionResponse.newBuilder().setHeader(headers.now()).build();
    }

    private RangeResponse ranged(KvResult.Ranged ranged) {
        return ToWire.ranged(headers.at(ranged.revision()), ranged);
    }

    private TxnResponse done(KvResult.TxnDone txn) {
        return ToWire.txn(headers.at(txn.revision()), txn);
    }

    private <A> CompletableFuture<Reply<A>> write(
            MessageLite request,
            Asker asker,
            Operation operation,
            BiFunction<ResponseHeader, KvResult, A> message) {
        var refusal = refusal(operation).or(() -> tooLarge(request));
        if (refusal.isPresent()) {
            return answer(Reply.failed(refusal.get()));
        }
        return holding(
                share ->
                        on(
                                Weight.isLight(operation),
                                replica.execute(
                                        Command.sentBy(asker, new Command.Write(operation)), share),
                                outcome ->
                                        Reply.of(outcome, applied -> written(applied, message))));
    }

    private <A> A written(
            Outcome.Applied applied, BiFunction<ResponseHeader, KvResult, A> message) {
        if (applied.result() instanceof Result.Kv(var result, var revision)) {
            return message.apply(headers.at(revision, applied.term()), result);
        }
        throw new IllegalStateException("unexpected result of a write: " + applied.result());
    }

    private <A> CompletableFuture<Reply<A>> read(
            boolean serializable,
            Asker asker,
            Operation operation,
            Function<AnswerRoom, Reply<A>> unguarded) {
        var demand = new Demand.Keys(operation);
        Function<AnswerRoom, Reply<A>> read =
                room -> guard.reading(asker, demand, () -> unguarded.apply(room));
        var point =
                serializable
                        ? CompletableFuture.completedFuture(HERE_AND_NOW)
                        : replica.readPoint();
        return holding(
                share ->
                        on(
                                        Weight.isLight(operation),
                                        point,
                                        at ->
                                                at.confirmed()
                                                        ? read.apply(share)
                                                        : Reply.<A>failed(EtcdError.of(at)))
                                .thenCompose(reply -> inTurn(share, reply, read)));
    }

    /**
 * Retries a read each time more response memory is granted.
 */
    private <A> CompletableFuture<Reply<A>> inTurn(
            AnswerBudget.Share share, Reply<A> reply, Function<AnswerRoom, Reply<A>> read) {
        if (!(reply instanceof Reply.Failed<A>(var error)) || error != EtcdError.ANSWERS_CROWDED) {
            return answer(reply);
        }
        return share.turn()
                .thenComposeAsync(
                        has -> has ? inTurn(share, read.apply(share), read) : answer(reply),
                        readers);
    }

    /**
 * Runs a call with a share of the response budget, which is released if the call fails.
 */
    private <A> CompletableFuture<Reply<A>> holding(
            Function<AnswerBudget.Share, CompletableFuture<Reply<A>>> call) {
        var share = answers.share();
        return call.apply(share)
                .whenComplete(
                        (reply, _) -> {
                            if (!(reply instanceof Reply.Ok<A>)) {
                                share.close();
                            }
                        })
                .thenApply(
                        reply ->
                                reply instanceof Reply.Ok<A>(var message, _)
                                        ? new Reply.Ok<>(message, share)
                                        : reply);
    }

    private <T, A> CompletableFuture<Reply<A>> on(
            boolean light, CompletableFuture<T> known, Function<T, Reply<A>> then) {
        return light ? known.thenApply(then) : known.thenApplyAsync(then, readers);
    }

    private static <A> Reply<A> reply(KvAnswer answer, Function<KvResult, A> message) {
        return switch (answer) {
            case KvAnswer.Answered(var result) -> Reply.ok(message.apply(result));
            case KvAnswer.Refused(var rejection) -> Reply.refused(rejection);
        };
    }

    private Optional<EtcdError> refusal(Operation operation) {
        return OperationCheck.refusal(operation, limits.maxTxnOps()).map(EtcdError::of);
    }

    private Optional<EtcdError> tooLarge(MessageLite request) {
        return request.getSerializedSize() > limits.maxRequestBytes()
                ? Optional.of(EtcdError.REQUEST_TOO_LARGE)
                : Optional.empty();
    }

    private static <A> CompletableFuture<Reply<A>> answer(Reply<A> reply) {
        return CompletableFuture.completedFuture(reply);
    }
}
