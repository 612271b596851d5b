package turtlelab.node.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.StatusRequest;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.Json;
import turtlelab.node.base.TimeSource;

/**
 * The debug log line of one unary call, with the fields of etcd's "request stats". It names keys,
 * but no values or credentials. Thread-safe: the response or the cancellation logs it, once.
 */
public final class RequestStats {
    /** Logs nothing. */
    public static final RequestStats NONE = new RequestStats("", "");

    private static final Logger LOG = LoggerFactory.getLogger(RequestStats.class);
    private static final int MAX_CONTENT = 4096;

    private final String method;
    private final String content;
    private final Instant began = TimeSource.SYSTEM.now();
    private final AtomicBoolean logged = new AtomicBoolean();

    private RequestStats(String method, String content) {
        this.method = method;
        this.content = content;
    }

    /** Begins a call. Status calls are left out, since monitors would fill the log with them. */
    public static RequestStats begin(Rpc<?, ?> rpc, Message request) {
        if (!LOG.isDebugEnabled() || request instanceof StatusRequest) {
            return NONE;
        }
        return new RequestStats("/" + rpc.method().getFullMethodName(), content(request));
    }

    public void end(RpcResult<? extends Message> result) {
        if (!method.isEmpty()) {
            log(
                    result instanceof RpcResult.Ok<? extends Message> ok
                            ? ok.message().getSerializedSize()
                            : 0);
        }
    }

    /** Ends a call whose client has given up. */
    public void cancel() {
        if (!method.isEmpty()) {
            log(0);
        }
    }

    private void log(int responseSize) {
        if (logged.compareAndSet(false, true)) {
            var fields = new LinkedHashMap<String, Object>();
            fields.put("start time", began.toString());
            fields.put(
                    "time spent",
                    Duration.between(began, TimeSource.SYSTEM.now()).toMillis() + "ms");
            fields.put("response type", method);
            fields.put("response size", content.isEmpty() ? -1 : responseSize);
            fields.put("request content", content);
            LOG.debug("request stats {}", Json.write(fields));
        }
    }

    /** A key-value request in compact protobuf text; empty for all others. */
    static String content(Message request) {
        var text = new StringBuilder();
        if (request instanceof RangeRequest
                || request instanceof PutRequest
                || request instanceof DeleteRangeRequest
                || request instanceof TxnRequest) {
            request.getAllFields().forEach((field, value) -> append(text, field.getName(), value));
        }
        return text.substring(0, Math.min(text.length(), MAX_CONTENT));
    }

    private static void append(StringBuilder text, String name, Object value) {
        switch (value) {
            case List<?> items -> items.forEach(item -> append(text, name, item));
            case Message message -> {
                text.append(name).append(":<");
                message.getAllFields().forEach((field, it) -> append(text, field.getName(), it));
                text.append("> ");
            }
            case ByteString bytes when name.equals("value") -> text.append("value_size:" + bytes.size() + " ");
            case ByteString bytes -> text.append(name + ":\"" + TextFormat.escapeBytes(bytes) + "\" ");
            default -> text.append(name + ":" + value + " ");
        }
    }
}
