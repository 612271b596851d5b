package turtlelab.common.labcontrol;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What labctl and a node or fault daemon agree on for a reset in place, after which the process serves a new lab. */
public final class ResetRequest {
    /** The request on the control socket after which the process has forgotten its lab. */
    public static final String LINE = "reset";

    /** The environment variable without which a node refuses a reset. */
    public static final String VARIABLE = "TURTLED_LAB_RESET";

    /** How long either side waits for a reset. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ResetRequest() {}

    /** The only request to a node that was reset: how a new process would have been started. */
    public record Start(List<String> arguments, Map<String, String> environment) {}

    /** Whether a node with this environment belongs to a lab that may reset it. */
    public static boolean isAllowed(Map<String, String> environment) {
        return "on".equals(environment.get(LabSocket.VARIABLE)) && "on".equals(environment.get(VARIABLE));
    }
}
