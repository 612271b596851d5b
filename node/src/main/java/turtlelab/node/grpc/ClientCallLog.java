package turtlelab.node.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.TxnRequest;
import turtlelab.api.TxnResponse;
import turtlelab.common.labclock.RaftStatusReport.ClientCall;
import turtlelab.node.base.TimeSource;

/**
 * The latest key-value calls of a node's clients, for the stage. It records only in slow motion, so that it costs
 * nothing at normal speed. Thread-safe.
 */
public final class ClientCallLog implements CallObserver {
    private static final int MAX_CALLS = 8;
    private static final int MAX_TEXT_BYTES = 24;

    private final TimeSource time;
    private final Runnable onChange;
    private final NavigableMap<Long, ClientCall> calls = new TreeMap<>();

    /** Numbers begin at the time of day, so that a restarted node does not repeat them. */
    private long lastNumber = readHostClock();

    public ClientCallLog(TimeSource time, Runnable onChange) {
        this.time = time;
        this.onChange = onChange;
    }

    @Override
    public Consumer<RpcResult<? extends Message>> begin(Message request) {
        var text = time.isSlowed() ? describeRequest(request) : "";
        if (text.isEmpty()) {
            return IGNORE_RESULT;
        }
        var call = add(text);
        onChange.run();
        return result -> {
            complete(call, result);
            onChange.run();
        };
    }

    /** The latest calls, the oldest first. */
    public synchronized List<ClientCall> latest() {
        return List.copyOf(calls.values());
    }

    private synchronized ClientCall add(String request) {
        var call = new ClientCall(++lastNumber, request, "", false, readHostClock(), 0);
        calls.put(call.number(), call);
        if (calls.size() > MAX_CALLS) {
            // A write may wait for its quorum while many local reads come and go.
            var answered = calls.values().stream()
                    .filter(it -> !it.response().isEmpty())
                    .findFirst();
            calls.remove(answered.map(ClientCall::number).orElseGet(calls::firstKey));
        }
        return call;
    }

    /** Only the first result counts, because a client that has given up does not get the second. */
    private synchronized void complete(ClientCall call, RpcResult<? extends Message> result) {
        var response = switch (result) {
            case RpcResult.Ok<? extends Message> ok -> describeResponse(ok.message());
            // A server cannot tell whether the client's deadline passed or its user cancelled the call.
            case RpcResult.Failed<?> failed when failed.error() == EtcdError.DEADLINE_EXCEEDED -> "the client gave up";
            case RpcResult.Failed<?> failed -> failed.error().text();
        };
        calls.replace(
                call.number(),
                call,
                new ClientCall(
                        call.number(),
                        call.request(),
                        response,
                        result instanceof RpcResult.Failed,
                        call.began(),
                        readHostClock()));
    }

    private static String describeRequest(Message request) {
        return switch (request) {
            case PutRequest put -> "put " + shorten(put.getKey()) + " " + shorten(put.getValue());
            case RangeRequest range ->
                "get " + shorten(range.getKey()) + (range.getSerializable() ? " (serializable)" : "");
            case DeleteRangeRequest delete -> "del " + shorten(delete.getKey());
            case TxnRequest _ -> "txn";
            default -> "";
        };
    }

    private static String describeResponse(Message response) {
        return switch (response) {
            case RangeResponse range
            when range.getKvsCount() == 1 -> "“" + shorten(range.getKvs(0).getValue()) + "”";
            case RangeResponse range -> range.getCount() == 0 ? "no such key" : range.getCount() + " keys";
            case TxnResponse txn -> txn.getSucceeded() ? "SUCCESS" : "FAILURE";
            default -> "OK";
        };
    }

    private static String shorten(ByteString bytes) {
        return bytes.size() > MAX_TEXT_BYTES
                ? bytes.substring(0, MAX_TEXT_BYTES).toStringUtf8() + "…"
                : bytes.toStringUtf8();
    }

    /** The relay dates its messages by this clock too, and no clock fault affects it. */
    private static long readHostClock() {
        return TimeSource.SYSTEM.now().toEpochMilli();
    }
}
