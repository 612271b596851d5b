package turtlelab.node.grpc.server;

import org.jspecify.annotations.Nullable;
import turtlelab.node.grpc.room.Held;

/**
 * A holder that releases a response's memory when its call ends, even if the call ends first.
 */
final class OneAnswer {
    private @Nullable Held held;
    private boolean over;

    /**
 * Holds the reservation, or releases it if the call has ended.
 */
    void holds(Held answer) {
        synchronized (this) {
            if (!over) {
                held = answer;
                return;
            }
        }
        answer.close();
    }

    /**
 * Releases the reservation, because the call has ended.
 */
    void isOver() {
        Held ended;
        synchronized (this) {
            over = true;
            ended = held;
            held = null;
        }
        if (ended != null) {
            ended.close();
        }
    }
}
