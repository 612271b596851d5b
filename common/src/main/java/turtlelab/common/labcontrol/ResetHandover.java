package turtlelab.common.labcontrol;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The handover of a reset from the thread of a control socket to the main thread of a node or fault daemon. Each
 * instance serves one reset. Thread-safe.
 */
public final class ResetHandover {

    private final CompletableFuture<Void> requested = new CompletableFuture<>();
    private final CompletableFuture<String> response = new CompletableFuture<>();

    /** Asks for the reset, and returns the response for the control socket. */
    public String submit() {
        requested.complete(null);
        return response.completeOnTimeout(
                        "the reset did not finish in time", ResetRequest.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Completes when the main thread should begin. */
    public CompletableFuture<Void> requested() {
        return requested.copy();
    }

    public boolean isRequested() {
        return requested.isDone();
    }

    /** Tells the caller that the reset is done. */
    public void finish() {
        response.complete(LabSocket.DONE);
    }
}
