package turtlelab.node.state.corruption;

import java.util.List;
import java.util.Optional;
import turtlelab.node.state.mvcc.KvView;

/**
 * One member's hashes at a {@link HashCheckpoint}.
 *
 * @param checkpoint the checkpoint's checksum
 * @param versions the hash of each requested span, up to the checkpoint's revision
 */
public record StateHashes(int checkpoint, List<RevisionSpan.Hash> versions) {
    public StateHashes {
        versions = List.copyOf(versions);
    }

    /** Computes the hashes; empty until the key space has reached the checkpoint. */
    public static Optional<StateHashes> of(HashCheckpoint checkpoint, Request request, KvView kv) {
        return kv.revision() < checkpoint.revision()
                ? Optional.empty()
                : Optional.of(new StateHashes(
                        checkpoint.sum(),
                        request.spans().stream()
                                .map(span -> kv.sum(span, checkpoint.revision()))
                                .toList()));
    }

    /**
     * A request for hashes.
     *
     * @param index of the checkpoint
     */
    public record Request(long index, List<RevisionSpan> spans) {
        /** More than any request needs. */
        public static final int MAX_SPANS = 4;

        public Request {
            spans = List.copyOf(spans);
        }
    }
}
