package turtlelab.labctl.view.source;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.lab.LiveLab;

/**
 * The pollers for one node. They never request {@code /health}: that is a quorum read, and in etcd a log entry, so the view would show its own traffic.
 */
final class NodeWatcher implements AutoCloseable {
    private static final Duration OFTEN = Duration.ofMillis(140);
    private static final Duration SILENCE = Duration.ofMillis(250);
    private static final Duration SELDOM = Duration.ofMillis(900);
    private static final Duration FIGURES = Duration.ofSeconds(3);

    /**
 * Finding a remote process is expensive, so the pause is this multiple of the time it took.
 */
    private static final int THRIFT = 10;

    private final Supplier<LiveLab> lab;
    private final NodeSpec node;
    private final Map<Long, String> names;
    private final Vitals vitals;
    private final Rounds rounds;
    private final FailedCalls failures;
    private final Consumer<List<Event>> listener;
    private final Semaphore newFailures = new Semaphore(0);

    /**
 * Starts polling.
 * @param names member names by ID, shared by all watchers
 */
    NodeWatcher(
            Supplier<LiveLab> lab,
            NodeSpec node,
            Map<Long, String> names,
            Consumer<List<Event>> listener) {
        this.lab = lab;
        this.node = node;
        this.names = names;
        vitals = new Vitals(node.name(), lab.get().time(), listener);
        rounds = new Rounds(lab.get().time());
        this.listener = listener;
        failures = new FailedCalls(node.name());
        rounds.add("status", this::askStatus);
        rounds.add("process", this::findProcess);
        rounds.add(
                "staleness",
                () -> {
                    vitals.report();
                    return SILENCE;
                });
        rounds.add("metrics", this::askFiguresWithoutLens);
        rounds.add("failures", this::awaitFailures);
    }

    /**
 * Signals that the Raft inspector has counted failed RPCs.
 */
    void hasFailures() {
        newFailures.release();
    }

    private Duration askFiguresWithoutLens() {
        if (!vitals.hasLens()) {
            hasFailures();
        }
        return FIGURES;
    }

    /**
 * Reports the first failure at once, and later ones in batches.
 */
    private Duration awaitFailures() throws InterruptedException {
        if (!newFailures.tryAcquire(1, TimeUnit.MINUTES)) {
            return Duration.ZERO;
        }
        newFailures.drainPermits();
        var page = lab.get().client(node).metrics(FailedCalls.FIGURE).found();
        page.ifPresentOrElse(
                it -> listener.accept(List.copyOf(failures.since(it))), this::hasFailures);
        return SELDOM;
    }

    Vitals vitals() {
        return vitals;
    }

    private Duration askStatus() {
        lab.get().client(node).status().found().ifPresentOrElse(this::answered, vitals::silent);
        return !vitals.hasLens() ? OFTEN : SELDOM;
    }

    private void answered(NodeStatus status) {
        names.put(status.memberId(), node.name());
        var leader = names.getOrDefault(status.leader(), Long.toHexString(status.leader()));
        vitals.answered(status, Optional.of(leader).filter(_ -> status.knowsALeader()));
    }

    private Duration findProcess() {
        var time = lab.get().time();
        long begin = time.nanos();
        try {
            vitals.found(lab.get().process(node));
        } catch (LabFailure _) {
            vitals.lost();
        }
        var rest = time.since(begin).multipliedBy(THRIFT).toMillis();
        return Duration.ofMillis(Math.clamp(rest, OFTEN.toMillis(), FIGURES.toMillis()));
    }

    @Override
    public void close() {
        rounds.close();
    }
}
