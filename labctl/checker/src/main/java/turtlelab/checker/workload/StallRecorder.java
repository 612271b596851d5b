package turtlelab.checker.workload;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.checker.history.HistoryLine;

/** A recorder of the gaps in its own process's time, as when the host is frozen or swaps. One thread runs it. */
final class StallRecorder {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    /** A shorter gap is ordinary scheduling, and is well within the timeout of a request. */
    private static final Duration MIN_STALL = Duration.ofMillis(500);

    private final HistorySink sink;
    private final AtomicLong total = new AtomicLong();
    private long lastSeen;

    StallRecorder(HistorySink sink) {
        this.sink = sink;
    }

    void pollOnce() throws InterruptedException {
        try {
            sink.pause(INTERVAL);
        } finally { // the recording may end as soon as the stall is over
            long now = sink.now();
            if (now - lastSeen >= MIN_STALL.toNanos()) {
                sink.write(new HistoryLine.Stall(lastSeen, now));
                total.addAndGet(now - lastSeen);
            }
            lastSeen = now;
        }
    }

    Duration total() {
        return Duration.ofNanos(total.get());
    }
}
