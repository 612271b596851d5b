package turtlelab.classroom.room.participant;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.room.message.RoomJson;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.SeatTicket;
import turtlelab.classroom.room.message.TrainerNotice;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Json;

/**
 * A seat's client for its room, which can send only a {@link SeatMessage}. Calls throw {@link
 * WebException} if the room rejects them, and {@link IOException} if it does not respond.
 *
 * @param token the seat's token; empty before joining
 */
public record SeatClient(RoomTransport transport, String token) {
    public SeatTicket join(SeatMessage.Join join) throws IOException {
        return RoomJson.read(post(join), SeatTicket.class);
    }

    /** Long-polls for the notices after this one; empty on timeout. */
    public List<TrainerNotice> listen(long after) throws IOException {
        return RoomJson.read(post(new SeatMessage.Listen(after)), TrainerNotice.Batch.class)
                .notices();
    }

    public SeatOverview fetchOverview() throws IOException {
        return RoomJson.read(post(new SeatMessage.Overview()), SeatOverview.class);
    }

    /** Sends a message and ignores the response. */
    public void send(SeatMessage message) throws IOException {
        var _ = post(message);
    }

    /** Sends a message, retrying once if the seat's own reports exhausted the rate limit. */
    public void sendWithRetry(SeatMessage message, Clock time) throws IOException, InterruptedException {
        try {
            send(message);
        } catch (WebException e) {
            if (e.status() != SeatMessage.RATE_LIMITED) {
                throw e;
            }
            time.pause(Duration.ofSeconds(1));
            send(message);
        }
    }

    private String post(SeatMessage message) throws IOException {
        return transport.post(SeatMessage.path(message.getClass()), token, Json.write(message));
    }
}
