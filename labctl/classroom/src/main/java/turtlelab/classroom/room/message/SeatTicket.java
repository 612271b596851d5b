package turtlelab.classroom.room.message;

/**
 * The credentials of a seat in a room.
 *
 * @param token the seat's bearer token
 */
public record SeatTicket(int seat, String token) {
    @Override
    public String toString() {
        return "seat " + seat;
    }
}
