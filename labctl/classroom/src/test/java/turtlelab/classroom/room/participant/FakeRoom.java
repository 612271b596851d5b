package turtlelab.classroom.room.participant;

import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.TrainerNotice;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Json;

/** A fake transport that records requests and returns scripted responses. */
final class FakeRoom implements RoomTransport {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile List<TrainerNotice> notices = List.of();
    volatile boolean isGone;
    volatile int status = 200;

    SeatClient client() {
        return new SeatClient(this, "token");
    }

    @Override
    public String post(String path, String token, String json) throws IOException {
        heard.add(path + " " + json);
        if (isGone) {
            throw new ConnectException();
        }
        if (status != 200) {
            throw new WebException(status, "no");
        }
        return Json.write(new TrainerNotice.Batch(notices));
    }
}
