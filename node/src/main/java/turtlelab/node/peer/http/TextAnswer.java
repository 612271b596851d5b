package turtlelab.node.peer.http;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A text response to another member, independent of the server that sends it.
 */
public record TextAnswer(int status, String body) {
    static final TextAnswer UNREADABLE = new TextAnswer(400, "error unmarshalling request\n");
    static final TextAnswer NOT_LEADER = new TextAnswer(503, "etcdserver: not leader\n");
    static final TextAnswer NO_QUESTION = new TextAnswer(400, "malformed hash request\n");
    static final TextAnswer NOT_AT_ENTRY = new TextAnswer(404, "no hash checkpoint at that index\n");

    static TextAnswer of(Optional<String> text, TextAnswer otherwise) {
        return text.map(it -> new TextAnswer(200, it)).orElse(otherwise);
    }

    CompletableFuture<TextAnswer> atOnce() {
        return CompletableFuture.completedFuture(this);
    }
}
