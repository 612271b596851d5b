package turtlelab.classroom.room.learner;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import turtlelab.classroom.room.message.Carrier;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.Ticket;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Clock;

/**
 * A learner's seat and the consent given by joining.
 * @param name empty for none
 * @param mayReset whether the teacher's reset runs without asking
 * @param joined wall-clock milliseconds
 */
public record Membership(
        String address, Ticket ticket, String name, boolean mayReset, long joined) {

    /** One day of a class: tomorrow the same address may be a stranger's. */
    public static final Duration LIFE = Duration.ofHours(12);

    /** When sharing ends by itself. */
    public Instant ends() {
        return Instant.ofEpochMilli(joined).plus(LIFE);
    }

    /**
 * Leaves the room; returns whether the room knows that the seat has ended.
 */
    public boolean leave(Message.Leave leave, Clock time) throws InterruptedException {
        try {
            line().insist(leave, time);
            return true;
        } catch (IOException _) {
            return false;
        } catch (Refusal refusal) {
            return refusal.status() == Message.UNSEATED;
        }
    }

    public Line line() {
        return new Line(Carrier.to(RoomAddress.parse(address)), ticket.token());
    }
}
