package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** One injection of an outage, with the operations that all outages share. */
record OutageContext(OutageTarget target, OutageFaults faults, FaultSpec spec, OutageOptions options) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** What an outage does while its fault is active. */
    interface Action {
        void run() throws InterruptedException;
    }

    String client() {
        return spec.groups().getFirst().getFirst();
    }

    /** The prefixes under which labctl creates keys of its own. */
    List<String> changedPrefixes() {
        var prefixes = new LinkedHashSet<>(options.prefixes());
        spec.changedPrefix().ifPresent(prefixes::add);
        return List.copyOf(prefixes);
    }

    OutageAim aim() {
        return new OutageAim(Stream.concat(changedPrefixes().stream(), options.rewritten().stream())
                .toList());
    }

    /** Runs the action under the outage's own fault. */
    Fault runUnderFault(Action action) throws InterruptedException {
        return runUnder(spec.without("for"), it -> it.writingTo(spec.writtenPrefix()), action);
    }

    /** Runs the action under this fault, which stays only if the outage is one that lasts and has not failed. */
    Fault runUnder(FaultSpec linkFault, UnaryOperator<Fault> label, Action action) throws InterruptedException {
        var fault = faults.add(linkFault, label);
        boolean stays = false;
        try {
            action.run();
            stays = !spec.kind().isInstant();
        } finally {
            if (!stays) {
                faults.heal(fault);
            }
        }
        return fault;
    }

    /** Polls the condition, and returns whether it became true within this time. */
    boolean awaitWithin(Duration limit, Condition condition) throws InterruptedException {
        var deadline = Deadline.in(limit, target.time());
        while (!condition.isMet()) {
            if (deadline.isOver()) {
                return false;
            }
            target.time().pause(POLL_INTERVAL);
        }
        return true;
    }

    /** A question to the lab. */
    interface Condition {
        boolean isMet() throws InterruptedException;
    }

    /** Waits for a state in which the function finds nothing lacking, or fails with what it found last. */
    void await(Function<ClientState, Optional<String>> findLack) throws InterruptedException {
        if (awaitWithin(
                options.timeout(), () -> findLack.apply(target.readClient()).isEmpty())) {
            return;
        }
        var state = target.readClient();
        var lack = findLack.apply(state);
        if (lack.isEmpty()) {
            return;
        }
        if (state.count(Kind.CONNECTION) == 0) {
            throw notMet("it has never used its endpoints", "make it connect to its ETCDCTL_ENDPOINTS");
        }
        boolean isPartial = !target.isTls() && state.count(Kind.UNDECODED) > 0;
        throw notMet(
                "%s (waited %d s)%s"
                        .formatted(
                                lack.get(),
                                options.timeout().toSeconds(),
                                isPartial ? ", as far as its traffic could be decoded" : ""),
                "leave this outage out if the client does not work that way");
    }

    /** Waits until the client has had an event of one of these kinds since the earlier state. */
    void awaitEvent(ClientState earlier, Set<Kind> kinds, String lack) throws InterruptedException {
        await(now -> ClientOutage.lackIf(kinds.stream().allMatch(it -> now.count(it) == earlier.count(it)), lack));
    }

    /** Gives the client time to watch the changing keys. It need not, since a command may change other keys. */
    void awaitWatchOnChangingKeys() throws InterruptedException {
        awaitAim(options.timeout(), aim()::isWatchedBy);
    }

    /** Gives the client less time to watch or poll them, since many clients of such an outage do neither. */
    void awaitUseOfChangingKeys() throws InterruptedException {
        awaitAim(options.timeout().dividedBy(3), aim()::isUsedBy);
    }

    private void awaitAim(Duration limit, Predicate<ClientState> isMet) throws InterruptedException {
        if (!aim().prefixes().isEmpty() && !target.isTls()) {
            var _ = awaitWithin(limit, () -> isMet.test(target.readClient()));
        }
    }

    OutageNotMetException notMet(String reason, String fix) {
        return new OutageNotMetException(spec.spelling() + " " + client(), reason, fix);
    }
}
