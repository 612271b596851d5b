package turtlelab.classroom.room.participant;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import turtlelab.classroom.room.message.EmptyIfAbsent;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.SeatDetails;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.SeatTicket;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Clock;

/**
 * A participant's seat and the consent given by joining.
 *
 * @param name empty for none
 * @param mayReset whether the trainer's reset runs without asking
 * @param joined wall-clock milliseconds
 * @param sharesDetails false for a seat from a version that promised to share less
 */
public record RoomMembership(
        String address,
        SeatTicket ticket,
        String name,
        boolean mayReset,
        long joined,
        @EmptyIfAbsent boolean sharesDetails) {

    /** One day of a class: tomorrow the same address may be a stranger's. */
    public static final Duration LIFETIME = Duration.ofHours(12);

    /** The part of a report that the participant has agreed to share. */
    public SeatMessage.At shared(SeatMessage.At at) {
        return sharesDetails ? at : at.with(new SeatDetails());
    }

    /** When sharing ends by itself. */
    public Instant ends() {
        return Instant.ofEpochMilli(joined).plus(LIFETIME);
    }

    /** Leaves the room; returns whether the room knows that the seat has ended. */
    public boolean leave(SeatMessage.Leave leave, Clock time) throws InterruptedException {
        try {
            client().sendWithRetry(leave, time);
            return true;
        } catch (IOException _) {
            return false;
        } catch (WebException e) {
            return e.status() == SeatMessage.SEAT_GONE;
        }
    }

    public SeatClient client() {
        return new SeatClient(RoomTransport.to(RoomAddress.parse(address)), ticket.token());
    }
}
