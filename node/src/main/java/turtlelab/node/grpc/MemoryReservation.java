package turtlelab.node.grpc;

import java.util.Optional;
import turtlelab.node.state.ResponseBudget;

/**
 * A reservation for a response's memory. The code that sends or discards the response closes it.
 * Closing is idempotent. Thread-safe.
 */
public interface MemoryReservation extends ResponseBudget, AutoCloseable {
    /** No reservation, for responses that are always small. */
    MemoryReservation NONE = new MemoryReservation() {
        @Override
        public boolean tryReserve(long bytes) {
            return true;
        }

        @Override
        public void close() {}
    };

    /** The keys that the response message omits for their size; readable until this is closed. */
    default Optional<RangeParts> parts() {
        return Optional.empty();
    }

    @Override
    void close();
}
