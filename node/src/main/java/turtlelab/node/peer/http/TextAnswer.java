package turtlelab.node.peer.http;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What a member answers to another one, whichever server carries it. */
public record TextAnswer(int status, String body) {
    static final TextAnswer UNREADABLE = new TextAnswer(400, "error unmarshalling request\n");
    static final TextAnswer NOT_LEADER = new TextAnswer(503, "etcdserver: not leader\n");
    static final TextAnswer NO_QUESTION = new TextAnswer(400, "no question for sums\n");
    static final TextAnswer NOT_AT_ENTRY = new TextAnswer(404, "not at that entry\n");

    static TextAnswer of(Optional<String> text, TextAnswer otherwise) {
        return text.map(it -> new TextAnswer(200, it)).orElse(otherwise);
    }

    CompletableFuture<TextAnswer> atOnce() {
        return CompletableFuture.completedFuture(this);
    }
}
