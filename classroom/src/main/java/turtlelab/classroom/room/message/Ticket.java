package turtlelab.classroom.room.message;

/**
 * A seat in a room.
 *
 * @param token whoever has it speaks for the seat
 */
public record Ticket(int seat, String token) {
    @Override
    public String toString() {
        return "seat " + seat;
    }
}
