package turtlelab.node.grpc.server;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.MemoryReservation;
import turtlelab.node.grpc.admission.Http2Call;

/**
 * A detector of a gRPC client that does not read a response whose memory others wait for. It closes the connection,
 * because a reset would queue behind the unread data and free nothing. It counts its own runs, so that a pause of this
 * process is not blamed on the client. It runs on the connection's event loop.
 */
final class StallDetector {
    private static final Logger LOG = LoggerFactory.getLogger(StallDetector.class);
    private static final int CHECKS_PER_TIMEOUT = 10;

    private final Http2Call call;
    private final MemoryReservation memory;
    private final Duration interval;
    private long progress;
    private int idleChecks;

    StallDetector(Http2Call call, MemoryReservation memory, Duration timeout) {
        this.call = call;
        this.memory = memory;
        this.interval = timeout.dividedBy(CHECKS_PER_TIMEOUT);
    }

    /** Schedules the next check. Any thread. */
    void schedule() {
        try {
            var _ = call.context().executor().schedule(this::check, interval.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException _) {
            LOG.debug("the server has stopped, and so has closed the connection");
        }
    }

    private void check() {
        if (memory.isClosed()) {
            return;
        }
        long now = call.sendProgress();
        idleChecks = now == progress && call.hasUnsentData() ? idleChecks + 1 : 0;
        progress = now;
        if (idleChecks < CHECKS_PER_TIMEOUT) {
            schedule();
        } else {
            LOG.debug("closing the connection of a client that does not read its response");
            var _ = call.context().close();
        }
    }
}
