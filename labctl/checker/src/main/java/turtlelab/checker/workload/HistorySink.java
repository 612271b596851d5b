package turtlelab.checker.workload;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.checker.history.HistoryLine;
import turtlelab.common.base.Clock;

/** The history output and the clock that all threads of a recording share. */
final class HistorySink {

    private final Consumer<HistoryLine> history;
    private final Clock time;
    private volatile long origin;
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicLong operations = new AtomicLong();
    private long term;

    HistorySink(Consumer<HistoryLine> history, Clock time) {
        this.history = history;
        this.time = time;
    }

    /** Writes the first line and starts the clock. */
    void begin(HistoryLine.Begin first) {
        write(first);
        origin = time.nanos();
    }

    long now() {
        return time.nanos() - origin;
    }

    void pause(Duration length) throws InterruptedException {
        time.pause(length);
    }

    void write(HistoryLine line) {
        history.accept(line);
        if (line instanceof HistoryLine.Operation) {
            operations.incrementAndGet();
        }
    }

    /** Records only the first report of each term. */
    synchronized void recordLeader(String member, long inTerm) {
        if (inTerm > term) {
            term = inTerm;
            write(new HistoryLine.Leader(member, now(), inTerm));
        }
    }

    int newClient() {
        return clients.incrementAndGet();
    }

    long operations() {
        return operations.get();
    }
}
