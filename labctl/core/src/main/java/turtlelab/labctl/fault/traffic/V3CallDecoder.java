package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.Json;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A decoder of one call of the v3 API, over gRPC or the gateway. Responses come in the order of their requests. */
final class V3CallDecoder implements CallDecoder {
    private static final String NOT_DECODED = "not decoded, since it is larger than 1 MiB, compressed or malformed";

    private final EtcdMethod method;
    private final boolean isGrpc;
    private final Listener listener;
    private final MessageSplitter requests;
    private final MessageSplitter responses;
    private final Deque<TrafficEvent> unanswered = new ArrayDeque<>();
    private final WatchStreamDecoder watches;
    private String gatewayError = "";

    V3CallDecoder(EtcdMethod method, boolean isGrpc, Listener listener) {
        this.method = method;
        this.isGrpc = isGrpc;
        this.listener = listener;
        requests = MessageSplitter.of(isGrpc, this::decodeRequest);
        responses = MessageSplitter.of(isGrpc, this::decodeResponse);
        watches = new WatchStreamDecoder(listener);
    }

    @Override
    public void readRequest(byte[] bytes) {
        requests.read(bytes);
    }

    @Override
    public void readStatus(int status) {
        gatewayError = status == 200 ? "" : "HTTP status " + status;
    }

    @Override
    public void readResponse(byte[] bytes) {
        responses.read(bytes);
    }

    private void decodeRequest(Optional<byte[]> bytes) {
        var request = bytes.flatMap(it -> isGrpc ? parse(it, method.request) : convert(toJson(it), method.request));
        if (request.isEmpty()) {
            var unknown = TrafficEvent.of(method == EtcdMethod.PUT ? Kind.WRITE : Kind.OTHER_CALL, method.label());
            listener.onEvent(unknown.withResult(Kind.UNDECODED, "the request is " + NOT_DECODED));
            unanswered.add(unknown);
        } else if (request.get() instanceof WatchRequest it) {
            watches.decodeRequest(it);
        } else {
            if (request.get() instanceof AuthenticateRequest it) {
                listener.onUser(it.getName());
            }
            unanswered.add(CallDescriber.describeRequest(request.get()).withWrite(WriteDigest.of(request.get())));
        }
    }

    private void decodeResponse(Optional<byte[]> bytes) {
        var response = bytes.flatMap(it -> isGrpc ? parse(it, method.response) : unwrap(toJson(it)));
        if (!gatewayError.isEmpty()) {
            return;
        }
        var request = Objects.requireNonNullElseGet(
                unanswered.poll(), () -> TrafficEvent.of(Kind.OTHER_CALL, method.label()));
        if (response.isEmpty()) {
            listener.onEvent(request.withResult(Kind.UNDECODED, "the response is " + NOT_DECODED));
        } else if (response.get() instanceof WatchResponse it) {
            watches.decodeResponse(it);
        } else {
            listener.onEvent(CallDescriber.describeResult(request, response.get()));
        }
    }

    /** The gateway wraps each response of a stream in {@code result} or {@code error}. */
    private Optional<Message> unwrap(JsonNode json) {
        if (gatewayError.isEmpty() && !json.path("error").isObject()) {
            return convert(json.has("result") ? json.path("result") : json, method.response);
        }
        var message = json.findPath("message").asText();
        // The error for a malformed login can quote the password.
        if (!message.isEmpty() && (method != EtcdMethod.AUTHENTICATE || message.startsWith("etcdserver:"))) {
            gatewayError = message;
        }
        return Optional.empty();
    }

    private static JsonNode toJson(byte[] bytes) {
        return Json.read(new String(bytes, UTF_8));
    }

    private static Optional<Message> parse(byte[] bytes, Message type) {
        try {
            return Optional.of(type.getParserForType().parseFrom(bytes));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    private static Optional<Message> convert(JsonNode json, Message type) {
        try {
            return json.isObject()
                    ? Optional.of(GatewayMessageReader.read(json, type.newBuilderForType()))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public void end(Ending given) {
        var ending = gatewayError.isEmpty() ? given : new Ending(gatewayError, false);
        if (unanswered.isEmpty() && watches.size() == 0 && !ending.error().isEmpty() && !ending.isByClient()) {
            unanswered.add(TrafficEvent.of(Kind.OTHER_CALL, method.label()));
        }
        var error = ending.error().isEmpty() ? "the server ended the call" : ending.error();
        unanswered.stream().distinct().forEach(it -> listener.onEvent(it.withError(Kind.FAILED, error)));
        watches.end(new Ending(error, ending.isByClient()));
    }

    @Override
    public List<ClientState.Watch> watchesAt(String node) {
        return watches.listAt(node);
    }

    @Override
    public boolean isWatching() {
        return watches.size() > 0;
    }

    @Override
    public long retainedBytes() {
        return (1L + unanswered.size() + watches.size()) * ENTRY_BYTES
                + requests.retainedBytes()
                + responses.retainedBytes()
                + gatewayError.length();
    }
}
