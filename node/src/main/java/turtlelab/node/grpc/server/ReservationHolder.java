package turtlelab.node.grpc.server;

import org.jspecify.annotations.Nullable;
import turtlelab.node.grpc.MemoryReservation;

/** A holder that releases a response's memory when its call ends, even if the call ends first. */
final class ReservationHolder {
    private @Nullable MemoryReservation held;
    private boolean released;

    /** Holds the reservation, or releases it if the call has ended. */
    void hold(MemoryReservation reservation) {
        synchronized (this) {
            if (!released) {
                held = reservation;
                return;
            }
        }
        reservation.close();
    }

    /** Releases the reservation, because the call has ended. */
    void release() {
        MemoryReservation ended;
        synchronized (this) {
            released = true;
            ended = held;
            held = null;
        }
        if (ended != null) {
            ended.close();
        }
    }
}
