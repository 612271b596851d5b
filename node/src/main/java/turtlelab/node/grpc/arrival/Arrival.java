package turtlelab.node.grpc.arrival;

import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The admission state of a stream's newest message. Event loop only.
 */
final class Arrival {
    final MessageLengths messages = new MessageLengths();

    /**
 * The reserved bytes.
 */
    long charged;

    /**
 * The pending reservation, while waiting for memory.
 */
    @Nullable CompletableFuture<Boolean> turn;

    /**
 * Bytes consumed while waiting; they are returned to the window on admission.
 */
    int owed;

    /**
 * The deadline for the rest of the message.
 */
    @Nullable Future<?> deadline;

    boolean over;

    boolean waits() {
        return turn != null;
    }

    void endDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }
}
