package turtlelab.node.grpc;

import com.google.protobuf.Message;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import turtlelab.node.listener.admission.MemoryQueue;

/**
 * A builder of responses within their calls' reservations. If an attempt gets no memory, it waits for the call's turn
 * and makes another. An attempt reports a lack of memory as {@link EtcdError#ANSWER_TOO_LARGE}, which is final if
 * waiting cannot help. Thread-safe and non-blocking.
 */
final class ResponseBuilder {
    private final Executor readers;

    /** One attempt to build a response. It changes nothing, so it can be repeated. */
    interface Attempt<A> {
        CompletableFuture<RpcResult<A>> run();
    }

    ResponseBuilder(Executor readers) {
        this.readers = readers;
    }

    /** Completes a read, whose first attempt has this result. */
    <A extends Message> CompletableFuture<RpcResult<A>> finishRead(
            MemoryReservation memory, RpcResult<A> first, Attempt<A> attempt) {
        var result = cover(memory, first);
        if (!lacksMemory(memory, result)) {
            return CompletableFuture.completedFuture(result);
        }
        return memory.mayWait()
                ? waitAndRepeat(memory, attempt).whenComplete((_, _) -> memory.leaveQueue())
                : CompletableFuture.completedFuture(RpcResult.failed(EtcdError.TOO_MANY_STREAMS));
    }

    /** Completes a write that is applied already, and so is never refused. */
    <A extends Message> CompletableFuture<RpcResult<A>> finishWrite(
            MemoryReservation memory, RpcResult<A> first, Attempt<A> attempt) {
        var result = cover(memory, first);
        if (!lacksMemory(memory, result)) {
            return CompletableFuture.completedFuture(reportApplied(result));
        }
        return waitAndRepeat(memory, attempt)
                .whenComplete((_, _) -> memory.leaveQueue())
                .thenApply(ResponseBuilder::reportApplied);
    }

    /** Runs a task that must not be rejected on a reader thread, or on a thread of its own if those are overloaded. */
    void execute(Runnable task) {
        try {
            readers.execute(task);
        } catch (RejectedExecutionException _) {
            Thread.ofVirtual().name("response").start(task);
        }
    }

    private <A extends Message> CompletableFuture<RpcResult<A>> waitAndRepeat(
            MemoryReservation memory, Attempt<A> attempt) {
        return memory.awaitTurn().thenComposeAsync(turn -> takeTurn(turn, memory, attempt), this::execute);
    }

    private <A extends Message> CompletableFuture<RpcResult<A>> takeTurn(
            MemoryQueue.Turn turn, MemoryReservation memory, Attempt<A> attempt) {
        if (turn == MemoryQueue.Turn.LEFT) {
            return CompletableFuture.completedFuture(RpcResult.failed(EtcdError.DEADLINE_EXCEEDED));
        }
        return attempt.run().thenCompose(built -> {
            var result = cover(memory, built);
            return turn == MemoryQueue.Turn.SHARED && lacksMemory(memory, result)
                    ? waitAndRepeat(memory, attempt)
                    : CompletableFuture.completedFuture(result);
        });
    }

    private static <A extends Message> RpcResult<A> cover(MemoryReservation memory, RpcResult<A> result) {
        return result instanceof RpcResult.Ok<A>(var message) && !memory.tryCover(message)
                ? RpcResult.failed(EtcdError.ANSWER_TOO_LARGE)
                : result;
    }

    private static boolean lacksMemory(MemoryReservation memory, RpcResult<?> result) {
        return isTooLarge(result) && memory.isWorthWaiting();
    }

    private static <A> RpcResult<A> reportApplied(RpcResult<A> result) {
        return isTooLarge(result) ? RpcResult.failed(EtcdError.APPLIED_BUT_TOO_LARGE) : result;
    }

    private static boolean isTooLarge(RpcResult<?> result) {
        return result instanceof RpcResult.Failed<?> failed && failed.error() == EtcdError.ANSWER_TOO_LARGE;
    }
}
