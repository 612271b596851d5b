package turtlelab.classroom.room.learner;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import turtlelab.classroom.room.message.Carrier;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.room.message.Ticket;
import turtlelab.classroom.room.message.Wire;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Json;

/**
 * A seat's line to its room. Nothing but a {@link Message} fits through it. Each call ends in a
 * refusal when the room says no, and in an {@link IOException} when it does not answer.
 *
 * @param token of the seat; empty before it has joined
 */
public record Line(Carrier carrier, String token) {
    public Ticket join(Message.Join join) throws IOException {
        return Wire.read(carry(join), Ticket.class);
    }

    /** Waits for the teacher's notices behind this one; none after a while. */
    public List<Notice> listen(long after) throws IOException {
        return Wire.read(carry(new Message.Listen(after)), Notice.Batch.class).notices();
    }

    /** Sends one whose answer says nothing. */
    public void tell(Message message) throws IOException {
        var _ = carry(message);
    }

    /** The same for one that may meet the seat's own reports, and be one too many just then. */
    public void insist(Message message, Clock time) throws IOException, InterruptedException {
        try {
            tell(message);
        } catch (Refusal refusal) {
            if (refusal.status() != Message.TOO_OFTEN) {
                throw refusal;
            }
            time.pause(Duration.ofSeconds(1));
            tell(message);
        }
    }

    private String carry(Message message) throws IOException {
        return carrier.carry(Message.path(message.getClass()), token, Json.write(message));
    }
}
