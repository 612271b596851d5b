package turtlelab.node.grpc;

import io.grpc.Status;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The counters of one gRPC method: calls, messages and status codes. Thread-safe. */
public final class CallCounter {
    private final LongAdder started = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final Map<Status.Code, LongAdder> handled = new EnumMap<>(Status.Code.class);

    private volatile Supplier<Runnable> timers = () -> () -> {};
    private volatile CallObserver observer = _ -> CallObserver.IGNORE_RESULT;

    public CallCounter() {
        for (var code : Status.Code.values()) {
            handled.put(code, new LongAdder());
        }
    }

    public long started() {
        return started.sum();
    }

    /** Request messages received. */
    public long received() {
        return received.sum();
    }

    /** Response messages sent. */
    public long sent() {
        return sent.sum();
    }

    /** Calls that ended with this code. */
    public long handled(Status.Code code) {
        var count = handled.get(code);
        return count == null ? 0 : count.sum();
    }

    /** Calls that ended with any error. */
    public long failed() {
        return failed.sum();
    }

    /** Counts a started call. */
    public void start() {
        started.increment();
    }

    /** Counts a request message. */
    public void receive() {
        received.increment();
    }

    /** Counts a response message. */
    public void send() {
        sent.increment();
    }

    /** Counts a finished call. */
    public void end(Status.Code code) {
        var count = handled.get(code);
        if (count != null) {
            count.increment();
        }
        if (code != Status.Code.OK) {
            failed.increment();
        }
    }

    /** Sets the source of timers, each of which records a latency when it is run. */
    public void timeWith(Supplier<Runnable> source) {
        timers = source;
    }

    /** Sets the observer of this method's calls. */
    public void observeWith(CallObserver next) {
        observer = next;
    }

    public CallObserver observer() {
        return observer;
    }

    Runnable startTimer() {
        return timers.get();
    }
}
