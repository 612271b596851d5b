package turtlelab.node.grpc.admission;

import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The admission state of a stream's newest message. Event loop only. */
final class StreamAdmission {
    final MessageLengths messages = new MessageLengths();

    /** The reserved bytes. */
    long reserved;

    /** The pending reservation, while waiting for memory. */
    @Nullable
    CompletableFuture<Boolean> pending;

    /** Bytes consumed while waiting; they are returned to the window on admission. */
    int deferredBytes;

    /** The periodic check that the rest of the message arrives in time. */
    @Nullable
    Future<?> deadline;

    int admittedSeconds;
    int idleSeconds;
    boolean closed;

    boolean isWaiting() {
        return pending != null;
    }

    void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }
}
