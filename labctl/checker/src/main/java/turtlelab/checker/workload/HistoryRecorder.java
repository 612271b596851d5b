package turtlelab.checker.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;

/**
 * A recorder that runs workloads on a cluster from {@link #begin} to {@link #end}. Closing it
 * deletes the keys that it created.
 */
public final class HistoryRecorder implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);
    private static final String ALL = "";

    private final List<CheckClient> members;
    private final Clock time;
    private final HistorySink sink;
    private final SplittableRandom random;
    private final WorkloadThreads clients = new WorkloadThreads();
    private final WorkloadThreads observers = new WorkloadThreads();
    private final List<WatchRecorder> watchers = new ArrayList<>();
    private String abortReason = "";

    /** Thrown before anything is written; the message gives the cause and the fix. */
    public static final class StartException extends Exception {
        private static final long serialVersionUID = 1;

        private StartException(String why) {
            super(why);
        }
    }

    /** Takes ownership of the member clients and closes them in the end. */
    public HistoryRecorder(
            List<CheckClient> members,
            Consumer<HistoryLine> history,
            Clock time,
            SplittableRandom random) {
        this.members = members;
        this.time = time;
        this.sink = new HistorySink(history, time);
        this.random = random;
    }

    public void begin(RecordingPlan plan) throws StartException, InterruptedException {
        long revision = requireEmptyPrefix();
        sink.begin(
                new HistoryLine.Begin(
                        HistoryLine.Begin.FORMAT,
                        plan.title(),
                        members.stream().map(CheckClient::name).toList(),
                        plan.recovery().toNanos()));
        for (var member : members) {
            var watcher = new WatchRecorder(member, sink, revision);
            watchers.add(watcher);
            observers.start("watch", watcher::watchOnce);
            observers.start("role", watcher::pollRole);
            startClients(member, plan);
        }
    }

    private long requireEmptyPrefix() throws StartException, InterruptedException {
        var deadline = Deadline.in(START_TIMEOUT, time);
        while (true) {
            // Query all endpoints: by mistake, they may belong to different clusters.
            var found = InParallel.map(members, it -> it.send(OpRequest.get(ALL)));
            if (found.stream().anyMatch(it -> !it.seen().isEmpty())) {
                throw new StartException(
                        "there are keys under the prefix already: choose another prefix");
            }
            var response = found.stream().filter(OpReply::succeeded).findFirst();
            if (response.isPresent()) {
                return response.get().revision();
            }
            if (deadline.isOver()) {
                throw new StartException(
                        "the cluster is unavailable (%s): make it healthy first"
                                .formatted(found.getFirst().why()));
            }
            time.pause(POLL_INTERVAL);
        }
    }

    private void startClients(CheckClient member, RecordingPlan plan) {
        var nonBlocking =
                plan.workloads().stream().filter(OperationGenerator::isNonBlocking).toList();
        for (int i = 0; i < plan.clients() && !nonBlocking.isEmpty(); i++) {
            startClient(member, nonBlocking, plan.rate());
        }
        plan.workloads().stream()
                .filter(it -> !OperationGenerator.isNonBlocking(it))
                .forEach(it -> startClient(member, List.of(it), Double.MAX_VALUE));
    }

    private void startClient(CheckClient member, List<Workload> workloads, double rate) {
        var client = new RecordingClient(member, sink, random.split());
        clients.start(
                "client",
                () -> {
                    if ((double) sink.operations() > rate * (sink.now() / 1e9)) {
                        time.pause(POLL_INTERVAL);
                    } else {
                        new OperationGenerator(client)
                                .runOnce(workloads.get(client.pick(workloads.size())));
                    }
                });
    }

    public void injected(int fault, String description) {
        sink.write(new HistoryLine.Injected(fault, sink.now(), description));
    }

    /** Records that the fault script did not run as planned. */
    public void aborted(String why) {
        abortReason = why;
    }

    public void healed(int fault) {
        sink.write(new HistoryLine.Healed(fault, sink.now()));
    }

    /** The operation count so far; rethrows a failure that stopped the recording. */
    public long operations() {
        clients.rethrowFailure();
        observers.rethrowFailure();
        return sink.operations();
    }

    /** Stops the load, waits until every watch has delivered a final write, and collects hashes. */
    public void end() throws InterruptedException {
        clients.finish();
        var deadline = Deadline.in(CATCH_UP_TIMEOUT, time);
        long last = lastWrite(deadline);
        if (last > 0) {
            for (var watcher : watchers) {
                deadline.await(
                        POLL_INTERVAL,
                        () -> watcher.revision() >= last && watcher.recordHash(last));
            }
        }
        observers.stopNow();
        observers.finish();
        sink.write(new HistoryLine.End(sink.now(), abortReason));
    }

    /** The revision of a final write; 0 if the cluster accepts none. */
    private long lastWrite(Deadline deadline) throws InterruptedException {
        for (int attempt = 0; !deadline.isOver(); attempt++) {
            var client =
                    new RecordingClient(
                            members.reversed().get(attempt % members.size()), sink, random);
            var reply = client.send(OpRequest.put("end", client.newValue(), 0));
            if (reply.succeeded()) {
                return reply.revision();
            }
        }
        return 0;
    }

    @Override
    public void close() {
        clients.stopBy(Deadline.in(DRAIN_TIMEOUT, time)); // else writes follow cleanup

        observers.stopNow();
        boolean isClean = watchers.isEmpty(); // never started, so existing keys are not ours
        for (var member : members) {
            isClean = isClean || member.send(OpRequest.delete(ALL)).succeeded();
            member.close();
        }
    }
}
