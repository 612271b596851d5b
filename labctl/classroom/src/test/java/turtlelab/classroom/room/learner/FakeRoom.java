package turtlelab.classroom.room.learner;

import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.TeacherNotice;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Json;

/** A fake transport that records requests and returns scripted responses. */
final class FakeRoom implements RoomTransport {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile List<TeacherNotice> notices = List.of();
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
        return Json.write(new TeacherNotice.Batch(notices));
    }
}
