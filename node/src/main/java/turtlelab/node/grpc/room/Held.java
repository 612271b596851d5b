package turtlelab.node.grpc.room;

import turtlelab.node.state.AnswerRoom;

/**
 * A reservation for a response's memory. The code that sends or discards the response closes it. Closing is idempotent. Thread-safe.
 */
public interface Held extends AnswerRoom, AutoCloseable {
    /**
 * No reservation, for responses that are always small.
 */
    Held NOTHING =
            new Held() {
                @Override
                public boolean take(long bytes) {
                    return true;
                }

                @Override
                public void close() {}
            };

    @Override
    void close();
}
