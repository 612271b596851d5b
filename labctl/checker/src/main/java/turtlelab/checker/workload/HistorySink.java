package turtlelab.checker.workload;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.checker.history.HistoryLine;
import turtlelab.common.base.Clock;

/** The history output and the clock that all threads of a recording share. */
final class HistorySink {

    /** The events of short watches that take as much space as one operation. */
    private static final int EVENTS_PER_OPERATION = 4;

    private final Consumer<HistoryLine> history;
    private final Clock time;
    private volatile long origin;
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicLong operations = new AtomicLong();
    private final AtomicLong replayedEvents = new AtomicLong();
    private final AtomicLong leases;
    private long term;

    HistorySink(Consumer<HistoryLine> history, Clock time, long firstLease) {
        this.leases = new AtomicLong(firstLease);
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
        } else if (line instanceof HistoryLine.Watch watch) {
            watch.replies().forEach(it -> replayedEvents.addAndGet(it.changes().size()));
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

    long newLease() {
        return leases.getAndIncrement();
    }

    /** Whether the history has grown faster than by this many operations per second. */
    boolean exceeds(double rate) {
        return (double) operations.get() + (double) replayedEvents.get() / EVENTS_PER_OPERATION > rate * (now() / 1e9);
    }

    long operations() {
        return operations.get();
    }
}
