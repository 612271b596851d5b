package turtlelab.drivers.cloud;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * A request for an instance, which may cost money until it is confirmed terminated.
 *
 * @param token the idempotency token
 * @param id the instance ID; empty until the API has returned it
 * @param sent the time just before the latest attempt
 */
record LaunchRequest(String node, String token, String id, Instant sent) {
    /** How long the API may take to list a new instance. */
    private static final Duration MAX_VISIBILITY_LAG = Duration.ofMinutes(5);

    /**
     * A request with a new token: a token cannot be reused until long after its instance is gone.
     */
    static LaunchRequest fresh(String node, Instant now) {
        return new LaunchRequest(node, UUID.randomUUID().toString(), "", now);
    }

    static LaunchRequest parse(String line) {
        var fields = line.split("\t", 4);
        return new LaunchRequest(fields[3], fields[0], fields[1], Instant.parse(fields[2]));
    }

    String line() {
        return String.join("\t", token, id, sent.toString(), node);
    }

    LaunchRequest withInstanceId(String instance) {
        return new LaunchRequest(node, token, instance, sent);
    }

    LaunchRequest resentAt(Instant now) {
        return new LaunchRequest(node, token, id, now);
    }

    boolean matches(Ec2Instance instance) {
        return instance.id().equals(id) || instance.token().equals(token);
    }

    /** Whether the API would list the instance by now if it existed. */
    boolean shouldBeVisible(Instant now) {
        return now.isAfter(sent.plus(MAX_VISIBILITY_LAG));
    }

    @Override
    public String toString() {
        return "%s (%s)".formatted(node, id.isEmpty() ? "client token " + token : id);
    }
}
