package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.base.Json;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A decoder of one request for a key of the v2 API. Its indexes are no revisions, so they are only in the text. */
final class V2CallDecoder implements CallDecoder {
    static final String KEYS = "/v2/keys";

    private static final int KEY_NOT_FOUND = 100;
    private static final int INDEX_CLEARED = 401;
    private static final List<String> SHOWN_OPTIONS =
            List.of("wait", "waitIndex", "recursive", "quorum", "prevExist", "prevIndex", "ttl");

    private final Listener listener;
    private final TrafficEvent request;
    private final MessageSplitter responses = MessageSplitter.of(false, this::decodeResponse);
    private final boolean isStream;
    private int status;
    private boolean isAnswered;

    V2CallDecoder(String verb, QueryStringDecoder target, Listener listener) {
        this.listener = listener;
        var key = KeyRange.ofKey(target.path().substring(KEYS.length()));
        var text = new StringBuilder("v2 " + verb + " " + key.describe());
        for (var name : SHOWN_OPTIONS) {
            target.parameters().getOrDefault(name, List.of()).forEach(it -> text.append(" " + name + "=" + it));
        }
        var kind = Set.of("GET", "HEAD").contains(verb) ? Kind.READ : Kind.WRITE;
        request = TrafficEvent.of(isSet(target, "wait") ? Kind.WATCH_EVENTS : kind, text.toString(), key)
                .withFlags(Set.of(Flag.V2));
        isStream = isSet(target, "stream");
    }

    private static boolean isSet(QueryStringDecoder target, String option) {
        return target.parameters().getOrDefault(option, List.of()).stream().anyMatch(it -> it.matches("(?i)true|t|1"));
    }

    @Override
    public boolean isWatching() {
        return request.kind() == Kind.WATCH_EVENTS && status == 200 && (isStream || !isAnswered);
    }

    @Override
    public void readStatus(int httpStatus) {
        status = httpStatus;
        if (isWatching()) {
            listener.onEvent(request.withResult(Kind.WATCH_CREATED, "waiting"));
        }
    }

    @Override
    public void readResponse(byte[] bytes) {
        responses.read(bytes);
    }

    private void decodeResponse(Optional<byte[]> bytes) {
        isAnswered = true;
        var json = Json.read(bytes.map(it -> new String(it, UTF_8)).orElse(""));
        if (json.has("action")) {
            var node = json.path("node");
            var value = node.has("value")
                    ? " = " + TrafficEvent.quoteValue(node.path("value").asText())
                    : "";
            listener.onEvent(request.withResult(
                    request.kind(),
                    "%s %s%s at index %d"
                            .formatted(
                                    json.path("action").asText(),
                                    TrafficEvent.shortenKey(node.path("key").asText()),
                                    value,
                                    node.path("modifiedIndex").asLong())));
        } else if (json.has("message")) {
            var kind = switch (json.path("errorCode").asInt()) {
                case INDEX_CLEARED -> Kind.WATCH_COMPACTED;
                case KEY_NOT_FOUND -> Kind.READ;
                default -> Kind.FAILED;
            };
            listener.onEvent(request.withResult(kind, json.path("message").asText()));
        } else {
            listener.onEvent(request.withResult(Kind.UNDECODED, "the response is not decoded"));
        }
    }

    @Override
    public void end(Ending ending) {
        var outcome = ending.error().isEmpty() ? "HTTP status " + status : ending.error();
        if (isWatching()) {
            listener.onEvent(request.withResult(ending.isByClient() ? Kind.WATCH_CLOSED : Kind.WATCH_BROKEN, outcome));
        } else if (!isAnswered) {
            listener.onEvent(
                    request.withResult(status == 200 && ending.error().isEmpty() ? Kind.READ : Kind.FAILED, outcome));
        }
    }

    @Override
    public List<ClientState.Watch> watchesAt(String node) {
        return isWatching() ? List.of(new ClientState.Watch(node, request.keys().getFirst(), true, 0)) : List.of();
    }

    @Override
    public long retainedBytes() {
        return (long) ENTRY_BYTES + responses.retainedBytes();
    }
}
