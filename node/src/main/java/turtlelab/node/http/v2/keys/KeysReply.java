package turtlelab.node.http.v2.keys;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.http.v2.wire.V2EventJson;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Action;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Result;

/**
 * The response to a keys request: status, etcd's headers and body.
 *
 * @param reread repeats the read that gave this reply, on the tree as it is then
 */
public record KeysReply(int status, Map<String, String> headers, Body body, Optional<Supplier<KeysReply>> reread) {
    private KeysReply(int status, Map<String, String> headers, Body body) {
        this(status, headers, body, Optional.empty());
    }

    /** The JSON of a response. */
    public sealed interface Body {
        record Text(String json) implements Body {}

        /** An event that is serialized as it is sent, since a listing may be as large as the tree. */
        record OfEvent(V2Result.Event event, Instant now) implements Body {}

        /** An error that is serialized as it is sent, since it may quote a large value. */
        record OfError(V2Result.Error error) implements Body {}
    }

    /** The response for a result of the v2 store. */
    static KeysReply result(Replica replica, V2Result result, boolean noValueOnSuccess, Instant now) {
        return switch (result) {
            case V2Result.Event event -> {
                var brief = noValueOnSuccess && mayBeBrief(event);
                var headers = new LinkedHashMap<String, String>();
                V2Replies.indexHeaders(headers::put, replica, event.index());
                yield new KeysReply(
                        event.created() ? 201 : 200,
                        headers,
                        brief ? new Body.Text(V2EventJson.actionOnly(event)) : new Body.OfEvent(event, now));
            }
            case V2Result.Error error -> error(replica, error);
            case V2Result.Expired _ -> throw new IllegalStateException("an expiry cannot result from an HTTP request");
        };
    }

    /** The response for a request rejected before it reached the store. */
    static KeysReply refused(Replica replica, V2Code code, String cause) {
        return error(replica, new V2Result.Error(code, cause, 0));
    }

    /** The response for a request that has changed nothing, and that would exceed the limit on open streams. */
    static KeysReply tooManyWaiting(Replica replica) {
        return failed(replica, EtcdError.TOO_MANY_STREAMS.text());
    }

    KeysReply withReread(Supplier<KeysReply> read) {
        return new KeysReply(status, headers, body, Optional.of(read));
    }

    /** Whether the body holds the keys and values of an applied write. */
    boolean reportsChange() {
        return body instanceof Body.OfEvent(var event, var _) && event.action() != V2Action.GET;
    }

    /** The response for a Raft failure. */
    static KeysReply failed(Replica replica, String cause) {
        return refused(replica, V2Code.RAFT_INTERNAL, cause);
    }

    private static KeysReply error(Replica replica, V2Result.Error error) {
        var headers = new LinkedHashMap<String, String>();
        headers.put(V2Replies.CLUSTER_ID, replica.clusterId().hex());
        headers.put("X-Etcd-Index", Long.toString(error.index()));
        return new KeysReply(status(error.code()), headers, new Body.OfError(error));
    }

    private static boolean mayBeBrief(V2Result.Event event) {
        return switch (event.action()) {
            case SET, CREATE, UPDATE, COMPARE_AND_SWAP -> true;
            case GET, DELETE, COMPARE_AND_DELETE, EXPIRE -> false;
        };
    }

    private static int status(V2Code code) {
        return switch (code) {
            case KEY_NOT_FOUND -> 404;
            case NOT_A_FILE, DIRECTORY_NOT_EMPTY -> 403;
            case COMPARE_FAILED, KEY_EXISTS -> 412;
            case UNAUTHORIZED -> 401;
            case RAFT_INTERNAL, LEADER_ELECTION -> 500;
            case NOT_A_DIRECTORY,
                    ROOT_READ_ONLY,
                    PREVIOUS_VALUE_REQUIRED,
                    TTL_NOT_A_NUMBER,
                    INDEX_NOT_A_NUMBER,
                    INVALID_FIELD,
                    INVALID_FORM,
                    VALUE_ON_REFRESH,
                    TTL_REQUIRED_ON_REFRESH,
                    EVENT_CLEARED -> 400;
        };
    }
}
