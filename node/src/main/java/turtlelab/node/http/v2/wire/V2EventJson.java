package turtlelab.node.http.v2.wire;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.v2.V2Result.Error;
import turtlelab.node.state.v2.V2Result.Event;
import turtlelab.node.state.v2.V2Result.Node;

/** A serializer of v2 events and errors in etcd's JSON, with a trailing newline. */
public final class V2EventJson {
    private final GoJson json;
    private final long nowMillis;

    private V2EventJson(GoJson json, Instant now) {
        this.json = json;
        this.nowMillis = now.toEpochMilli();
    }

    /** Serializes an event, passes long text on in parts, and returns the rest. TTLs are relative to {@code now}. */
    public static String write(Event event, Instant now, @Nullable Consumer<String> overflow) {
        var writer = new V2EventJson(new GoJson(overflow), now);
        writer.json.begin().field("action", event.action().wireName());
        writer.node("node", event.node());
        if (event.previous() != null) {
            writer.node("prevNode", event.previous());
        }
        return writer.json.end() + "\n";
    }

    /** What {@code noValueOnSuccess} leaves of an event. */
    public static String actionOnly(Event event) {
        return new GoJson().begin().field("action", event.action().wireName()).end() + "\n";
    }

    public static String of(Error error) {
        return write(error, null);
    }

    static String write(Error error, @Nullable Consumer<String> overflow) {
        var json = new GoJson(overflow).begin().field("errorCode", error.code().number());
        json.field("message", error.code().message());
        if (!error.causeParts().getFirst().isEmpty()) {
            json.joinedField("cause", error.causeParts());
        }
        return json.field("index", error.index()).end() + "\n";
    }

    private void node(String name, Node node) {
        json.name(name);
        node(node);
    }

    /** A directory whose children are being written. */
    private record OpenDirectory(Node node, Iterator<Node> rest) {}

    /** Recursion through the deepest tree could overflow a thread's stack, and so cut the response short. */
    private void node(Node root) {
        var open = new ArrayDeque<OpenDirectory>();
        enter(root, open);
        while (!open.isEmpty()) {
            var rest = open.getFirst().rest();
            if (rest.hasNext()) {
                json.element();
                enter(rest.next(), open);
            } else {
                json.endArray();
                leave(open.pop().node());
            }
        }
    }

    private void enter(Node node, Deque<OpenDirectory> open) {
        json.begin();
        if (!node.key().isEmpty()) {
            json.field("key", node.key());
        }
        if (node.value() != null) {
            json.field("value", node.value());
        }
        if (node.dir()) {
            json.field("dir", true);
        }
        if (node.expiresAtMillis() != 0) {
            var expiration = Instant.ofEpochMilli(node.expiresAtMillis());
            json.field("expiration", GoTimeText.of(expiration));
            json.unlessZero("ttl", Math.ceilDiv(node.expiresAtMillis() - nowMillis, 1000L));
        }
        if (node.nodes() == null || node.nodes().isEmpty()) {
            leave(node);
        } else {
            json.beginArray("nodes");
            open.push(new OpenDirectory(node, node.nodes().iterator()));
        }
    }

    private void leave(Node node) {
        json.unlessZero("modifiedIndex", node.modifiedIndex());
        json.unlessZero("createdIndex", node.createdIndex());
        json.end();
    }
}
