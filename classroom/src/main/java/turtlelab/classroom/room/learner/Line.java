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
 * A seat's client for its room, which can send only a {@link Message}. Calls throw {@link Refusal} if the room rejects them, and {@link IOException} if it does not respond.
 * @param token the seat's token; empty before joining
 */
public record Line(Carrier carrier, String token) {
    public Ticket join(Message.Join join) throws IOException {
        return Wire.read(carry(join), Ticket.class);
    }

    /**
 * Long-polls for the notices after this one; empty on timeout.
 */
    public List<Notice> listen(long after) throws IOException {
        return Wire.read(carry(new Message.Listen(after)), Notice.Batch.class).notices();
    }

    /**
 * Sends a message and ignores the response.
 */
    public void tell(Message message) throws IOException {
        var _ = carry(message);
    }

    /**
 * Sends a message, retrying once if the seat's own reports exhausted the rate limit.
 */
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
