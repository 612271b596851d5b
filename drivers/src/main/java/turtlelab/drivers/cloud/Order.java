package turtlelab.drivers.cloud;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * A request for an instance, which may cost money until it is confirmed terminated.
 * @param token the idempotency token
 * @param id the instance ID; empty until the API has returned it
 * @param sent the time just before the latest attempt
 */
record Order(String node, String token, String id, Instant sent) {
    /**
 * How long the API may take to list a new instance.
 */
    private static final Duration UNSEEN = Duration.ofMinutes(5);

    /**
 * A request with a new token: a token cannot be reused until long after its instance is gone.
 */
    static Order fresh(String node, Instant now) {
        return new Order(node, UUID.randomUUID().toString(), "", now);
    }

    static Order parse(String line) {
        var words = line.split("\t", 4);
        return new Order(words[3], words[0], words[1], Instant.parse(words[2]));
    }

    String line() {
        return String.join("\t", token, id, sent.toString(), node);
    }

    Order answered(String instance) {
        return new Order(node, token, instance, sent);
    }

    Order again(Instant now) {
        return new Order(node, token, id, now);
    }

    boolean made(Instance instance) {
        return instance.id().equals(id) || instance.token().equals(token);
    }

    /**
 * Whether the API would list the instance by now if it existed.
 */
    boolean isDue(Instant now) {
        return now.isAfter(sent.plus(UNSEEN));
    }

    @Override
    public String toString() {
        return "%s (%s)".formatted(node, id.isEmpty() ? "client token " + token : id);
    }
}
