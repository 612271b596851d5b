package turtlelab.common.labcontrol;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The handover of a reset from the thread of a control socket to the main thread of a node or fault daemon. Each
 * instance serves one reset. Thread-safe.
 */
public final class ResetRequest {

    /** The request after which the process has forgotten its lab. */
    public static final String LINE = "reset";

    /** The environment variable without which a node refuses a reset. */
    public static final String VARIABLE = "TURTLED_LAB_RESET";

    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final CompletableFuture<Void> requested = new CompletableFuture<>();
    private final CompletableFuture<String> response = new CompletableFuture<>();

    /** The only request to a node that was reset: how a new process would have been started. */
    public record Start(List<String> arguments, Map<String, String> environment) {}

    /** Whether a node with this environment belongs to a lab that may reset it. */
    public static boolean isAllowed(Map<String, String> environment) {
        return "on".equals(environment.get(LabSocket.VARIABLE)) && "on".equals(environment.get(VARIABLE));
    }

    /** Asks for the reset, and returns the response for the control socket. */
    public String submit() {
        requested.complete(null);
        return response.completeOnTimeout("the reset did not finish in time", TIMEOUT.toSeconds(), TimeUnit.SECONDS)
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
