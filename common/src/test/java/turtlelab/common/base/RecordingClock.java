package turtlelab.common.base;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A fake clock that advances only by pauses, and records them. */
public final class RecordingClock implements Clock {
    public final List<Duration> pauses = new ArrayList<>();
    private long nanos;

    @Override
    public synchronized long nanos() {
        return nanos;
    }

    @Override
    public synchronized void pause(Duration length) {
        pauses.add(length);
        nanos += length.toNanos();
    }
}
