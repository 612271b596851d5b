package turtlelab.node.consensus;

/**
 * A handler that stops the node. Called at most once, on any engine thread; nothing is acknowledged
 * afterwards.
 */
public interface FatalHandler {
    /** Reports a disk failure or a bug: continuing could lose acknowledged writes. */
    void failed(String what, Throwable cause);

    /** Reports that this member was permanently removed from the cluster. */
    void removed();

    /**
     * Reports a message that breaks Raft's invariants because another member has lost data. The
     * message was ignored, so a handler may let the node run on; it may then be called again.
     */
    default void peerInconsistent(String finding) {
        failed("a peer is inconsistent", new IllegalStateException(finding));
    }
}
