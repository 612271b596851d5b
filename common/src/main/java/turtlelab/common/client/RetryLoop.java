package turtlelab.common.client;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;

/** A loop that repeats a request until it succeeds, fails for good, or the timeout is over. */
public record RetryLoop(Clock clock, Duration timeout, Predicate<GatewayException> isRetryable) {

    /** etcd rejects membership changes until its peers have been connected for five seconds. */
    public static final Duration TIMEOUT = Duration.ofSeconds(12);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

    /** One attempt. */
    public interface Attempt<T> {
        /** Makes the attempt of this number, from 0. */
        T run(int number) throws IOException, GatewayException;
    }

    /** A loop that repeats only what was lost, or refused for the moment. */
    public static RetryLoop ofTransientErrors(Clock clock) {
        return new RetryLoop(clock, TIMEOUT, GatewayException::isRetryable);
    }

    /** A loop that also waits for members that are starting or lag behind. */
    public static RetryLoop untilDenied(Clock clock, Duration timeout) {
        return new RetryLoop(clock, timeout, it -> !it.isDenied());
    }

    /** Returns the result, or throws a permanent error or, on timeout, the last failure. */
    public <T> T retry(Attempt<T> attempt) throws IOException, GatewayException, InterruptedException {
        var deadline = Deadline.in(timeout, clock);
        for (int number = 0; ; number++) {
            try {
                return attempt.run(number);
            } catch (IOException | GatewayException e) {
                if ((e instanceof GatewayException refusal && !isRetryable.test(refusal)) || deadline.isOver()) {
                    throw e;
                }
                clock.pause(RETRY_INTERVAL);
            }
        }
    }
}
