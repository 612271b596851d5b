package turtlelab.checker.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import turtlelab.checker.client.CheckClient;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.Login;
import turtlelab.common.host.UserShell;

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
    static final String LAST_KEY = "end";

    private final List<CheckClient> members;
    private final Clock time;
    private final HistorySink sink;
    private final StallRecorder stalls;
    private final StepRecorder steps;
    private final UniqueKeyWriter uniqueKeys;
    private final WorkloadThreads clients = new WorkloadThreads();
    private final WorkloadThreads observers = new WorkloadThreads();
    private final List<WatchRecorder> watchers = new ArrayList<>();
    private String abortReason = "";
    private boolean rewrites;

    /** Thrown before anything is written; the message gives the cause and the fix. */
    public static final class StartException extends Exception {
        private static final long serialVersionUID = 1;

        private StartException(String why) {
            super(why);
        }
    }

    /**
     * Takes ownership of the member clients and closes them in the end.
     *
     * @param leaseIds not from the plan's seed: a repeated run may meet the leases of the first
     */
    public HistoryRecorder(
            List<CheckClient> members, Consumer<HistoryLine> history, Clock time, RandomGenerator leaseIds) {
        this.members = members;
        this.time = time;
        this.sink = new HistorySink(history, time, leaseIds.nextLong(1, 1L << 48));
        this.stalls = new StallRecorder(sink);
        this.steps = new StepRecorder(sink);
        this.uniqueKeys = new UniqueKeyWriter(sink);
    }

    public void begin(RecordingPlan plan) throws StartException, InterruptedException {
        long revision = requireEmptyPrefix();
        var versions = InParallel.map(
                members, it -> it.name() + " reports " + it.version().orElse("none"));
        sink.begin(plan.firstLine(members.stream().map(CheckClient::name).toList(), versions));
        observers.start("stall", stalls::pollOnce);
        rewrites = plan.workloads().contains(Workload.REWRITE);
        var known = new KnownRevisions(revision);
        var random = new SplittableRandom(plan.origin().seed());
        for (var member : members) {
            var watcher = new WatchRecorder(member, sink, known, revision);
            watchers.add(watcher);
            observers.start("watch", watcher::watchOnce);
            observers.start("role", watcher::pollRole);
            var next = members.get((members.indexOf(member) + 1) % members.size());
            for (var workloads : workloadsByClient(plan)) {
                if (workloads.contains(Workload.REWRITE) && !member.equals(members.getFirst())) {
                    continue; // one client, so that a crash takes one member
                }
                var client = new RecordingClient(member, sink, random.split());
                var neighbour = new RecordingClient(next, sink, new SplittableRandom(0));
                startClient(new OperationGenerator(client, neighbour, known), workloads, plan);
            }
        }
    }

    private long requireEmptyPrefix() throws StartException, InterruptedException {
        var deadline = Deadline.in(START_TIMEOUT, time);
        while (true) {
            // Query all endpoints: by mistake, they may belong to different clusters.
            var found = InParallel.map(members, it -> it.send(OpRequest.get(ALL)));
            if (found.stream().anyMatch(it -> !it.seen().isEmpty())) {
                throw new StartException("there are keys under the prefix already: choose another prefix");
            }
            var response = found.stream().filter(OpReply::succeeded).findFirst();
            if (response.isPresent()) {
                return response.get().revision();
            }
            var denial =
                    found.stream().map(OpReply::why).filter(Login::isDenial).findFirst();
            if (denial.isPresent()) {
                throw new StartException("authentication is on (%s): %s"
                        .formatted(denial.get(), UserShell.current().export("ETCDCTL_USER", "root:PASSWORD")));
            }
            if (deadline.isOver()) {
                throw new StartException("the cluster is unavailable (%s): make it healthy first"
                        .formatted(found.getFirst().why()));
            }
            time.pause(POLL_INTERVAL);
        }
    }

    private static List<List<Workload>> workloadsByClient(RecordingPlan plan) {
        var shared = plan.workloads().stream().filter(Workload::isNonBlocking).toList();
        var dedicated =
                plan.workloads().stream().filter(it -> !it.isNonBlocking()).map(List::of);
        var copies = Collections.nCopies(shared.isEmpty() ? 0 : plan.clients(), shared);
        return Stream.concat(copies.stream(), dedicated).toList();
    }

    private void startClient(OperationGenerator generator, List<Workload> workloads, RecordingPlan plan) {
        long start = plan.startOf(workloads.getFirst()).toNanos();
        clients.start("client", () -> {
            if (sink.now() < start || sink.exceeds(plan.rate())) {
                time.pause(POLL_INTERVAL);
            } else {
                generator.client().nextRound();
                generator.runOnce(workloads.get(generator.client().pick(workloads.size())));
            }
        });
    }

    /** Adds clients whose writes can be counted if they are lost, for a run of at most this length. */
    public void startUniqueKeys(Duration length) {
        uniqueKeys.start(members, length, clients);
    }

    public StepRecorder steps() {
        return steps;
    }

    public void processChanged(String member, boolean running) {
        sink.write(new HistoryLine.ProcessState(member, sink.now(), running));
    }

    /** Records a panic or an unexpected exit, with the lines of the node's log that show it. */
    public void crashed(String member, List<String> log) {
        sink.write(new HistoryLine.Crash(member, sink.now(), log));
    }

    public void injected(int fault, String description) {
        sink.write(new HistoryLine.Injected(fault, sink.now(), description));
    }

    /** Records that the run did not go as planned. */
    public void aborted(String why) {
        abortReason = why;
    }

    public void healed(int fault) {
        sink.write(new HistoryLine.Healed(fault, sink.now()));
    }

    /** How long this process has not run since the recording began. */
    public Duration stalledTime() {
        return stalls.total();
    }

    /** The operation count so far; rethrows a failure that stopped the recording. */
    public long operations() {
        clients.rethrowFailure();
        observers.rethrowFailure();
        return sink.operations();
    }

    /** Stops the load, waits until every watch has delivered a final write, and collects hashes. */
    public void catchUp() throws InterruptedException {
        sink.write(new HistoryLine.LoadEnded(sink.now()));
        clients.finish();
        var deadline = Deadline.in(CATCH_UP_TIMEOUT, time);
        long last = lastWrite(deadline);
        for (int i = 0; i < members.size() && last > 0; i++) {
            if (!steps.hasLeft(members.get(i).name())) {
                uniqueKeys.readBack(members.get(i));
                watchers.get(i).catchUp(last, deadline);
            }
        }
    }

    /** Completes the history. Without {@link #catchUp}, its result is at best inconclusive. */
    public void end() throws InterruptedException {
        for (var threads : List.of(clients, observers)) {
            threads.stopNow();
            threads.finish();
        }
        sink.write(new HistoryLine.End(sink.now(), abortReason));
    }

    /**
     * The revision of a final write; 0 if the cluster accepts none. Of members that have diverged
     * it prefers one that is ahead, since the others' revisions may be compacted there.
     */
    private long lastWrite(Deadline deadline) throws InterruptedException {
        long delivered =
                watchers.stream().mapToLong(WatchRecorder::revision).max().orElse(0);
        for (int attempt = 0; !deadline.isOver(); attempt++) {
            var client = new RecordingClient(
                    members.reversed().get(attempt % members.size()), sink, new SplittableRandom(0));
            var reply = client.send(OpRequest.put(LAST_KEY, client.newValue(), 0));
            if (reply.succeeded() && (reply.revision() > delivered || attempt >= members.size())) {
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
            rewrites = rewrites
                    && !member.send(OpRequest.ofLastKey(OpRequest.Type.DELETE_REWRITTEN))
                            .succeeded();
            member.close();
        }
    }
}
