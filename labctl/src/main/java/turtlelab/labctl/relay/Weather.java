package turtlelab.labctl.relay;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The network faults of one link.
 * @param cut nothing is delivered
 * @param jitter the maximum deviation from the delay
 * @param loss the fraction of packets lost, from 0 to 1
 */
public record Weather(
        boolean cut, Duration delay, Duration jitter, double loss, double bytesPerSecond) {

    public static final Weather FAIR = lossy(0);
    public static final Weather CUT =
            new Weather(true, Duration.ZERO, Duration.ZERO, 0, Double.POSITIVE_INFINITY);

    /**
 * Linux's initial retransmission timeout, which doubles with each retry.
 */
    private static final long RESEND_NANOS = 200_000_000;

    private static final int MOST_RESENDS = 4;

    public static Weather slow(Duration delay, Duration jitter) {
        return new Weather(false, delay, jitter, 0, Double.POSITIVE_INFINITY);
    }

    public static Weather lossy(double share) {
        return new Weather(
                share >= 1, Duration.ZERO, Duration.ZERO, share, Double.POSITIVE_INFINITY);
    }

    public static Weather narrow(double bytesPerSecond) {
        return new Weather(false, Duration.ZERO, Duration.ZERO, 0, bytesPerSecond);
    }

    /**
 * Combines both sets of faults, as if applied in series.
 */
    public Weather and(Weather other) {
        return new Weather(
                cut || other.cut,
                delay.plus(other.delay),
                jitter.plus(other.jitter),
                1 - (1 - loss) * (1 - other.loss),
                Math.min(bytesPerSecond, other.bytesPerSecond));
    }

    /**
 * The faults left for the relay to apply when a firewall drops the packets.
 */
    public Weather withoutDrops() {
        return new Weather(false, delay, jitter, 0, bytesPerSecond);
    }

    /**
 * The latency of one packet. TCP retransmits, so loss appears as extra delay.
 */
    long nanos(RandomGenerator chance) {
        long nanos = delay.toNanos() + chance.nextLong(-jitter.toNanos(), jitter.toNanos() + 1);
        for (int lost = 0; lost < MOST_RESENDS && chance.nextDouble() < loss; lost++) {
            nanos += RESEND_NANOS << lost;
        }
        return nanos;
    }
}
