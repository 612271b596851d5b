package turtlelab.checker.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.client.WatchSpec;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.base.InParallel;

/** A single-threaded client of one member. It sends each request once, and records it. */
final class RecordingClient {

    private static final Duration ERROR_BACKOFF = Duration.ofMillis(50);

    private final CheckClient member;
    private final HistorySink sink;
    private final SplittableRandom rounds;
    private SplittableRandom random;
    private int number;
    private long values;

    RecordingClient(CheckClient member, HistorySink sink, SplittableRandom random) {
        this.member = member;
        this.sink = sink;
        this.rounds = random;
        this.random = random.split();
        this.number = sink.newClient();
    }

    /** Starts a round, whose choices do not depend on the responses of earlier ones. */
    void nextRound() {
        random = rounds.split();
    }

    void watch(WatchSpec spec, Duration slowFor) throws InterruptedException {
        new ShortWatchRecorder(sink, spec, slowFor).record(member);
    }

    OpReply send(OpRequest request) throws InterruptedException {
        long at = sink.now();
        var reply = member.send(request);
        sink.write(new HistoryLine.Operation(number, member.name(), at, sink.now(), request, reply));
        if (reply.outcome() == OpReply.Outcome.UNKNOWN) {
            number = sink.newClient(); // the old client's request may stay in flight forever
        }
        if (!reply.served()) {
            pause(ERROR_BACKOFF);
        }
        return reply;
    }

    /** Sends requests concurrently, each as a client of its own. */
    List<OpReply> sendAll(List<OpRequest> requests) throws InterruptedException {
        return InParallel.map(requests, request -> {
            long at = sink.now();
            return recordAlone(request, at, member.send(request));
        });
    }

    /**
     * Renews leases on one stream, each as a client of its own. Another thread may use this client.
     */
    List<OpReply> keepAliveAll(List<Long> leases) throws InterruptedException {
        var replies = new ArrayList<OpReply>();
        long at = sink.now();
        member.keepAliveAll(
                leases,
                reply -> replies.add(recordAlone(
                        OpRequest.withLease(OpRequest.Type.KEEPALIVE, leases.get(replies.size())), at, reply)));
        return replies;
    }

    private OpReply recordAlone(OpRequest request, long at, OpReply reply) {
        sink.write(new HistoryLine.Operation(sink.newClient(), member.name(), at, sink.now(), request, reply));
        return reply;
    }

    /** A value that has never been written. */
    String newValue() {
        return number + "." + ++values;
    }

    long newLease() {
        return sink.newLease();
    }

    /** A random number below {@code count}. */
    int pick(int count) {
        return random.nextInt(count);
    }

    void pause(Duration length) throws InterruptedException {
        sink.pause(length);
    }
}
