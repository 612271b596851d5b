package turtlelab.labctl.fault.relay;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The network faults of one link.
 *
 * @param cut nothing is delivered
 * @param jitter the maximum deviation from the delay
 * @param loss the fraction of packets lost, from 0 to 1
 */
public record LinkFaults(boolean cut, Duration delay, Duration jitter, double loss, double bytesPerSecond) {

    public static final LinkFaults NONE = lossy(0);
    public static final LinkFaults CUT =
            new LinkFaults(true, Duration.ZERO, Duration.ZERO, 0, Double.POSITIVE_INFINITY);

    /** Linux's initial retransmission timeout, which doubles with each retry. */
    private static final long RESEND_NANOS = 200_000_000;

    private static final int MAX_RESENDS = 4;

    public static LinkFaults slow(Duration delay, Duration jitter) {
        return new LinkFaults(false, delay, jitter, 0, Double.POSITIVE_INFINITY);
    }

    public static LinkFaults lossy(double share) {
        return new LinkFaults(share >= 1, Duration.ZERO, Duration.ZERO, share, Double.POSITIVE_INFINITY);
    }

    public static LinkFaults throttled(double bytesPerSecond) {
        return new LinkFaults(false, Duration.ZERO, Duration.ZERO, 0, bytesPerSecond);
    }

    /** Combines both sets of faults, as if applied in series. */
    public LinkFaults and(LinkFaults other) {
        return new LinkFaults(
                cut || other.cut,
                delay.plus(other.delay),
                jitter.plus(other.jitter),
                1 - (1 - loss) * (1 - other.loss),
                Math.min(bytesPerSecond, other.bytesPerSecond));
    }

    /** The faults left for the relay to apply when a firewall drops the packets. */
    public LinkFaults withoutDrops() {
        return new LinkFaults(false, delay, jitter, 0, bytesPerSecond);
    }

    /** The latency of one packet. TCP retransmits, so loss appears as extra delay. */
    long latencyNanos(RandomGenerator random) {
        long nanos = delay.toNanos() + random.nextLong(-jitter.toNanos(), jitter.toNanos() + 1);
        for (int lost = 0; lost < MAX_RESENDS && random.nextDouble() < loss; lost++) {
            nanos += RESEND_NANOS << lost;
        }
        return nanos;
    }
}
