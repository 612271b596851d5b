package turtlelab.classroom.room.learner;

import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.room.message.Carrier;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Json;

/**
 * A fake transport that records requests and returns scripted responses.
 */
final class FakeRoom implements Carrier {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile List<Notice> notices = List.of();
    volatile boolean isGone;
    volatile int status = 200;

    Line line() {
        return new Line(this, "token");
    }

    @Override
    public String carry(String path, String token, String json) throws IOException {
        heard.add(path + " " + json);
        if (isGone) {
            throw new ConnectException();
        }
        if (status != 200) {
            throw new Refusal(status, "no");
        }
        return Json.write(new Notice.Batch(notices));
    }
}
