package turtlelab.node.grpc;

import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.LogThrottle;

/** A throttled log of responses that were refused for their size. */
final class ResponseLimitLog {
    private static final LogThrottle LOG = new LogThrottle(TimeSource.SYSTEM);

    private ResponseLimitLog() {}

    /** Logs the error if a larger heap would have prevented it; returns it. */
    static EtcdError note(String call, EtcdError error) {
        if (error == EtcdError.ANSWER_TOO_LARGE || error == EtcdError.APPLIED_BUT_TOO_LARGE) {
            LOG.warn(("the response to %s was too large: one response may hold up to %d MiB in memory;"
                            + " raise TURTLED_HEAP (`heap:` in lab.yaml)")
                    .formatted(call, HeapShares.MAX_RESPONSE >> 20));
        }
        return error;
    }
}
