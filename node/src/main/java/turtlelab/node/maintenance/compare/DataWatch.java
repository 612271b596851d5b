package turtlelab.node.maintenance.compare;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.node.base.Time;
import turtlelab.node.base.work.Duty;
import turtlelab.node.consensus.Role;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.sum.Stretch;

/**
 * A task that compares the members' data. A restarted member checks itself before it serves clients; after that the leader checks all members as long as there are writes. A member that misses a comparison gets another when it is back. A mismatch must be seen twice to raise the CORRUPT alarm. Runs on thread {@code corruption-check}.
 */
public final class DataWatch {
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /**
 * How long clients of a restarted member wait at most, with or without a leader.
 */
    private static final Duration START = Duration.ofSeconds(3);

    private final Replica replica;
    private final PeerSums peers;
    private final Duration pause;
    private final Time time;
    private final DataAlarms alarms;
    private final OwnCopy own;
    private final Coverage coverage = new Coverage();
    private long dueAt;
    private long comparedIndex;

    /**
 * Creates a checker without starting a thread.
 * @param pause between comparisons
 */
    DataWatch(Replica replica, PeerSums peers, Duration pause, Time time) {
        this.replica = replica;
        this.peers = peers;
        this.pause = pause;
        this.time = time;
        this.alarms = new DataAlarms(replica);
        this.own = new OwnCopy(replica, alarms);
        this.dueAt = time.deadline(pause);
    }

    /**
 * Starts checking until the task is closed.
 */
    public static Duty start(Replica replica, PeerSums peers, Duration pause, Time time) {
        return Duty.start("corruption-check", new DataWatch(replica, peers, pause, time)::run);
    }

    private void run(Duty duty) throws InterruptedException {
        begin();
        while (duty.rest(LOOK.compareTo(pause) < 0 ? LOOK : pause)) {
            look();
        }
    }

    /**
 * Runs the startup check, before clients are served.
 */
    void begin() {
        own.look();
        if (own.isOpen()) {
            compare(START);
        }
    }

    /** To be called about once a second. */
    void look() {
        own.look();
        if (alarms.look()) {
            dueAt = time.nanos();
        }
        var leads = replica.status().role() == Role.LEADER;
        if (leads) {
            alarms.tidy();
        }
        // In slow motion no round would end in time, and each try would leave an entry.
        if (time.isPast(dueAt) && !time.isSlowed() && (own.isUnclear() || (leads && isNews()))) {
            compare(PATIENCE);
        }
    }

    private boolean isNews() {
        return replica.state().members().list().size() > 1
                && (replica.state().appliedIndex() != comparedIndex
                        || !coverage.isWhole()
                        || isAbsenteeBack());
    }

    /**
 * Each comparison adds a log entry, so none is run for a member that is still unreachable.
 */
    private boolean isAbsenteeBack() {
        return replica.status().progress().entrySet().stream()
                .anyMatch(it -> it.getValue().recentlyActive() && coverage.hasMissed(it.getKey()));
    }

    private void compare(Duration patience) {
        var stretches = coverage.stretches(replica.state().kv().revision());
        var first = hold(stretches, patience);
        var round =
                first.isEmpty() || hasItsAlarms(first.get())
                        ? first
                        : hold(stretches, patience).map(second -> second.agreeing(first.get()));
        own.settle(round);
        round.ifPresent(it -> alarms.raise(it.wrong()));
        var settled =
                round.filter(it -> it.wrong().equals(first.orElseThrow().wrong()))
                        .filter(this::hasItsAlarms);
        settled.ifPresent(this::noteCompared);
        dueAt = time.deadline(settled.isPresent() ? pause : LOOK);
    }

    private Optional<Round> hold(List<Stretch> stretches, Duration patience) {
        return Round.hold(replica, peers, stretches, patience);
    }

    private boolean hasItsAlarms(Round round) {
        return round.wrong().stream().allMatch(alarms::isRaised);
    }

    private void noteCompared(Round round) {
        comparedIndex = round.index();
        coverage.compared(round.own(), round.silent());
    }
}
