package turtlelab.checker.workload;

import java.time.Duration;
import java.util.random.RandomGenerator;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;

/** A single-threaded client of one member. It sends each request once, and records it. */
final class RecordingClient {

    private static final Duration ERROR_BACKOFF = Duration.ofMillis(50);

    private final CheckClient member;
    private final HistorySink sink;
    private final RandomGenerator random;
    private int number;
    private long values;

    RecordingClient(CheckClient member, HistorySink sink, RandomGenerator random) {
        this.member = member;
        this.sink = sink;
        this.random = random;
        this.number = sink.newClient();
    }

    OpReply send(OpRequest request) throws InterruptedException {
        long at = sink.now();
        var reply = member.send(request);
        sink.write(
                new HistoryLine.Operation(number, member.name(), at, sink.now(), request, reply));
        if (reply.outcome() == OpReply.Outcome.UNKNOWN) {
            number = sink.newClient(); // the old client's request may stay in flight forever
        }
        if (!reply.succeeded()) {
            pause(ERROR_BACKOFF);
        }
        return reply;
    }

    /** A value that has never been written. */
    String newValue() {
        return number + "." + ++values;
    }

    long newLease() {
        return random.nextLong(1, 1L << 48);
    }

    /** A random number below {@code count}. */
    int pick(int count) {
        return random.nextInt(count);
    }

    void pause(Duration length) throws InterruptedException {
        sink.pause(length);
    }
}
