package turtlelab.node.transport.http;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A text response to another member, independent of the server that sends it. */
public record PeerTextResponse(int status, String body) {
    static final PeerTextResponse UNREADABLE = new PeerTextResponse(400, "error unmarshalling request\n");
    static final PeerTextResponse NOT_LEADER = new PeerTextResponse(503, "etcdserver: not leader\n");
    static final PeerTextResponse BAD_HASH_REQUEST = new PeerTextResponse(400, "malformed hash request\n");
    static final PeerTextResponse NO_CHECKPOINT = new PeerTextResponse(404, "no hash checkpoint at that index\n");

    static PeerTextResponse of(Optional<String> text, PeerTextResponse otherwise) {
        return text.map(it -> new PeerTextResponse(200, it)).orElse(otherwise);
    }

    CompletableFuture<PeerTextResponse> asFuture() {
        return CompletableFuture.completedFuture(this);
    }
}
