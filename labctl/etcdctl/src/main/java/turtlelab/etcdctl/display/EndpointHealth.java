package turtlelab.etcdctl.display;

import java.time.Duration;
import turtlelab.common.text.GoDuration;

/**
 * Whether an endpoint could commit something.
 *
 * @param error empty when it could
 */
public record EndpointHealth(String endpoint, Duration length, String error) {

    public boolean isHealthy() {
        return error.isEmpty();
    }

    String took() {
        return GoDuration.text(length);
    }
}
