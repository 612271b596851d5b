package turtlelab.node.replica.maintenance;

import java.util.concurrent.CompletableFuture;

/**
 * A gate that decides whether this member's state may be served to clients. After a start, requests
 * wait until the state has been compared with the other members'. Thread-safe.
 */
public final class CorruptionGate {
    private volatile CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);
    private volatile boolean corrupt;

    /** Marks the state as unverified. Call before serving any client. */
    public void markUnverified() {
        settled = new CompletableFuture<>();
    }

    /** Opens the gate: the check found no mismatch, or was inconclusive. */
    public void markTrusted() {
        corrupt = false;
        settled.complete(null);
    }

    /** Marks the state as corrupt, so that it is not served. */
    public void markCorrupt() {
        corrupt = true;
        settled.complete(null);
    }

    public boolean isCorrupt() {
        return corrupt;
    }

    /** Whether requests have to wait for the check. */
    public boolean isPending() {
        return !settled.isDone();
    }

    /** Completes when the check has finished or timed out. */
    public CompletableFuture<Void> settled() {
        return settled.copy();
    }
}
