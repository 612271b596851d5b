package turtlelab.classroom.page;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.classroom.journal.EventFeed;

/** A feed with one frame, followed by heartbeats. */
final class SingleFrameFeed implements EventFeed {
    static final String JSON = "{\"now\":1,\"events\":[\"schildkröte\"]}";

    private final CountDownLatch ended = new CountDownLatch(1);

    @Override
    public Frame next(Optional<String> after) throws InterruptedException {
        if (after.isEmpty()) {
            return new Frame("7-1", Kind.WHOLE, JSON);
        }
        if (ended.await(50, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException();
        }
        return new Frame(after.get(), Kind.BEAT, "{}");
    }

    void end() {
        ended.countDown();
    }
}
