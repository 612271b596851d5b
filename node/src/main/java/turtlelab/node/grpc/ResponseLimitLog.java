package turtlelab.node.grpc;

import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.LogThrottle;

/** A throttled log of responses that were refused for their size. */
public final class ResponseLimitLog {
    private static final LogThrottle LOG = new LogThrottle(TimeSource.SYSTEM);

    private ResponseLimitLog() {}

    /** Logs the error if a larger heap would have prevented it; returns it. */
    public static EtcdError note(String call, EtcdError error) {
        if (error == EtcdError.ANSWER_TOO_LARGE
                || error == EtcdError.ANSWERS_CROWDED
                || error == EtcdError.READS_CROWDED) {
            LOG.warn(("%s was refused: one response may hold %d MiB in memory, and all together %d MiB;"
                            + " raise TURTLED_HEAP (`heap:` in lab.yaml)")
                    .formatted(call, HeapShares.MAX_RESPONSE >> 20, HeapShares.RESPONSES >> 20));
        }
        return error;
    }
}
