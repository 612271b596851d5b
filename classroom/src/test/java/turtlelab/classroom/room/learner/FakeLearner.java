package turtlelab.classroom.room.learner;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import turtlelab.classroom.room.message.Message;

/**
 * A fake learner in the lesson {@code quorum} that records calls.
 */
final class FakeLearner implements Learner {
    final List<String> told = new CopyOnWriteArrayList<>();
    int resets;

    @Override
    public Message.At at() {
        return new Message.At("quorum", 1, false, 0, 0, 0, "1");
    }

    @Override
    public void tell(String line) {
        told.add(line);
    }

    @Override
    public boolean reset() {
        resets++;
        return true;
    }
}
