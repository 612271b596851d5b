package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.http.gateway.websocket.JsonResponseWriter;
import turtlelab.node.listener.http.ClientConnection;

/**
 * A streaming call in JSON, independent of the transport. One virtual thread writes and another
 * reads; the socket provides backpressure in both directions.
 */
final class JsonStreamCall<Q extends Message, A> {
    private static final Logger LOG = LoggerFactory.getLogger(JsonStreamCall.class);

    private final StreamingRpc<Q, A> rpc;
    private final SendBudget budget;
    private final boolean isUnary;
    private final boolean isOneBody;

    private JsonStreamCall(StreamingRpc<Q, A> rpc, SendBudget budget, boolean isOneBody) {
        this.budget = budget;
        this.rpc = rpc;
        this.isUnary = rpc.method().getType() == MethodDescriptor.MethodType.UNARY;
        this.isOneBody = isOneBody;
    }

    /** A call whose requests arrive in one body. For a unary call the whole body is the request. */
    static <Q extends Message, A> JsonStreamCall<Q, A> ofBody(StreamingRpc<Q, A> rpc, SendBudget budget) {
        return new JsonStreamCall<>(rpc, budget, true);
    }

    /** A call whose requests arrive as an open-ended sequence of messages. */
    static <Q extends Message, A> JsonStreamCall<Q, A> ofMessages(StreamingRpc<Q, A> rpc, SendBudget budget) {
        return new JsonStreamCall<>(rpc, budget, false);
    }

    /** Serves one call to its end. */
    void serve(InputStream body, Map<String, String> headers, JsonResponseWriter responses)
            throws IOException, InterruptedException {
        try {
            var limit = GrpcTimeout.nanos(headers);
            runCall(body, headers, responses, limit);
        } catch (BadJsonException e) { // Only a bad header; body errors are handled separately.
            var code = Status.Code.INVALID_ARGUMENT;
            var text = String.valueOf(e.getMessage());
            responses.fail(JsonResponse.httpStatus(code), JsonResponse.error(code, text));
        }
    }

    private void runCall(
            InputStream body, Map<String, String> headers, JsonResponseWriter responses, OptionalLong limit)
            throws IOException, InterruptedException {
        var requests = new RequestStream<Q>(body, rpc.method());
        try {
            var first = new ArrayList<>(
                    isUnary && isOneBody
                            ? List.of(requests.only())
                            : requests.next().stream().toList());
            responses.keepOpen();
            var queue = new ResponseQueue<>(rpc.size(), budget);
            var opened = rpc.open(queue, GrpcHeaders.of(headers));
            var call = new SynchronizedListener<>(opened);
            var end = endAfter(limit, opened);
            try (var reader = new StreamRequestReader<>(requests, call, queue)) {
                first.forEach(call::request);
                reader.start(!first.isEmpty());
                first.clear(); // The call may last for hours, and the request may be large.
                write(new WriteContext<>(responses, reader, call, queue));
            } finally {
                end.complete(null);
                call.closed();
            }
        } catch (BadJsonException e) {
            reject(responses, String.valueOf(e.getMessage()));
        }
    }

    /** Fails the call at the client's deadline. Complete the future to cancel the timer. */
    private static CompletableFuture<Void> endAfter(OptionalLong limit, StreamListener<?> call) {
        var end = new CompletableFuture<Void>();
        if (limit.isPresent()) {
            long nanos = Math.max(limit.getAsLong(), 1);
            var _ = end.orTimeout(nanos, TimeUnit.NANOSECONDS).exceptionally(_ -> {
                call.unreadable(EtcdError.DEADLINE_EXCEEDED);
                return null;
            });
        }
        return end;
    }

    private record WriteContext<Q, A>(
            JsonResponseWriter responses,
            StreamRequestReader<?> reader,
            StreamListener<Q> call,
            ResponseQueue<A> queue) {
        void release(long amount) {
            if (queue.buffer().release(amount)) {
                call.ready();
            }
        }
    }

    private void write(WriteContext<Q, A> context) throws InterruptedException {
        try {
            boolean isOpen = true;
            while (isOpen) {
                isOpen = writeNext(context);
            }
        } catch (IOException e) {
            LOG.debug("the client of {} disconnected", rpc.path(), e);
        }
    }

    /** Writes what comes next; false after the end. */
    private boolean writeNext(WriteContext<Q, A> context) throws IOException, InterruptedException {
        return switch (context.queue.take(ClientConnection.POLL_INTERVAL)) {
            case ResponseQueue.Next.Response<A>(var response, var amount) -> {
                var message = rpc.toMessage().apply(response);
                context.responses.write(isUnary ? JsonResponse.of(message) : JsonResponse.line(message));
                context.release(amount);
                yield true;
            }
            case ResponseQueue.Next.Part<A>(var json, var isLast, var amount) -> {
                context.responses.writePart(json, isLast);
                context.release(amount);
                yield true;
            }
            case ResponseQueue.Next.Failure<A>(var error) -> {
                context.responses.fail(
                        JsonResponse.httpStatus(error.code()),
                        isUnary ? JsonResponse.error(error.code(), error.text()) : JsonResponse.lastLine(error));
                yield false;
            }
            case ResponseQueue.Next.End<A>() -> false;
            case ResponseQueue.Next.Idle<A>() -> !context.responses.isDisconnected(context.reader.isDone());
        };
    }

    /** As in etcd, a malformed request of a client stream has the status UNKNOWN. */
    private void reject(JsonResponseWriter responses, String text) throws IOException, InterruptedException {
        var code = rpc.method().getType().clientSendsOneMessage() ? Status.Code.INVALID_ARGUMENT : Status.Code.UNKNOWN;
        responses.fail(JsonResponse.httpStatus(code), JsonResponse.error(code, text));
    }
}
