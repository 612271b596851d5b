package turtlelab.node.listener;

import java.time.Duration;

/**
 * The limits on connections whose protocol is not yet known.
 *
 * @param bytes longest prefix kept per connection
 * @param connections how many may be pending at once; one more closes the oldest
 * @param timeout the timeout for detecting the protocol
 */
public record SnifferLimits(int bytes, int connections, Duration timeout) {
    public static final SnifferLimits STANDARD = new SnifferLimits(8 * 1024, 4096, Duration.ofSeconds(10));
}
