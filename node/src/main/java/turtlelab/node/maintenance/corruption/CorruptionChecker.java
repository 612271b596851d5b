package turtlelab.node.maintenance.corruption;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.corruption.RevisionSpan;

/**
 * A task that compares the members' data. A restarted member checks itself before it serves
 * clients; after that the leader checks all members as long as there are writes. A member that
 * misses a comparison gets another when it is back. A mismatch must be seen twice to raise the
 * CORRUPT alarm. Runs on thread {@code corruption-check}.
 */
public final class CorruptionChecker {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** How long clients of a restarted member wait at most, with or without a leader. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(3);

    private final Replica replica;
    private final StateHashClient peers;
    private final Duration interval;
    private final TimeSource time;
    private final CorruptionAlarms alarms;
    private final LocalCorruptionHandler local;
    private final HashCoverage coverage = new HashCoverage();
    private long dueAt;
    private long comparedIndex;

    /**
     * Creates a checker without starting a thread.
     *
     * @param interval between comparisons
     */
    CorruptionChecker(Replica replica, StateHashClient peers, Duration interval, TimeSource time) {
        this.replica = replica;
        this.peers = peers;
        this.interval = interval;
        this.time = time;
        this.alarms = new CorruptionAlarms(replica);
        this.local = new LocalCorruptionHandler(replica, alarms);
        this.dueAt = time.deadline(interval);
    }

    /** Starts checking until the task is closed. */
    public static BackgroundTask start(Replica replica, StateHashClient peers, Duration interval, TimeSource time) {
        return BackgroundTask.start("corruption-check", new CorruptionChecker(replica, peers, interval, time)::run);
    }

    private void run(BackgroundTask task) throws InterruptedException {
        checkAtStartup();
        while (task.pause(POLL_INTERVAL.compareTo(interval) < 0 ? POLL_INTERVAL : interval)) {
            poll();
        }
    }

    /** Runs the startup check, before clients are served. */
    void checkAtStartup() {
        local.poll();
        if (local.isPending()) {
            compare(STARTUP_TIMEOUT);
        }
    }

    /** To be called about once a second. */
    void poll() {
        local.poll();
        if (alarms.poll()) {
            dueAt = time.nanos();
        }
        var isLeader = replica.status().role() == RaftRole.LEADER;
        if (isLeader) {
            alarms.disarmRemoved();
        }
        // In slow motion no round would end in time, and each try would leave an entry.
        if (time.isPast(dueAt) && !time.isSlowed() && (local.needsComparison() || (isLeader && needsComparison()))) {
            compare(TIMEOUT);
        }
    }

    private boolean needsComparison() {
        return replica.state().members().list().size() > 1
                && (replica.state().appliedIndex() != comparedIndex || !coverage.isComplete() || isMissedMemberBack());
    }

    /** Each comparison adds a log entry, so none is run for a member that is still unreachable. */
    private boolean isMissedMemberBack() {
        return replica.status().progress().entrySet().stream()
                .anyMatch(it -> it.getValue().recentlyActive() && coverage.hasMissed(it.getKey()));
    }

    private void compare(Duration timeout) {
        var spans = coverage.spans(replica.state().kv().revision());
        var first = runRound(spans, timeout);
        var round = first.isEmpty() || areAlarmsRaised(first.get())
                ? first
                : runRound(spans, timeout).map(second -> second.intersect(first.get()));
        local.applyResult(round);
        round.ifPresent(it -> alarms.raise(it.corrupt()));
        var settled = round.filter(it -> it.corrupt().equals(first.orElseThrow().corrupt()))
                .filter(this::areAlarmsRaised);
        settled.ifPresent(this::noteCompared);
        dueAt = time.deadline(settled.isPresent() ? interval : POLL_INTERVAL);
    }

    private Optional<HashRound> runRound(List<RevisionSpan> spans, Duration timeout) {
        return HashRound.run(replica, peers, spans, timeout);
    }

    private boolean areAlarmsRaised(HashRound round) {
        return round.corrupt().stream().allMatch(alarms::isRaised);
    }

    private void noteCompared(HashRound round) {
        comparedIndex = round.index();
        coverage.compared(round.own(), round.unresponsive());
    }
}
