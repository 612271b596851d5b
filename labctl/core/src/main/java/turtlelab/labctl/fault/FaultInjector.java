package turtlelab.labctl.fault;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.outage.OutageFaults;
import turtlelab.labctl.fault.outage.OutageInjector;
import turtlelab.labctl.fault.outage.OutageOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A service that injects and heals the faults of a lab. A fault is in the {@link FaultStore} from
 * before its first effect until it is fully undone, so a crash in between leaves no untracked
 * fault. Only one thread per process may inject and heal.
 */
public final class FaultInjector {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** A machine may be slow to respond, but an error that it reports rarely goes away. */
    private static final Duration MACHINE_RETRY_TIMEOUT = Duration.ofSeconds(5);

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final FaultStore store;
    private final ProcessFaults processes;
    private final Set<Integer> own = new HashSet<>();

    public FaultInjector(LiveLab lab, ProgressReporter progress) {
        this.lab = lab;
        this.progress = progress;
        this.store = new FaultStore(lab.faultDaemon());
        this.processes = new ProcessFaults(lab, progress);
    }

    /** The active faults, oldest first, without the hidden ones. */
    public List<Fault> active() {
        return store.read().faults().stream()
                .filter(it -> !it.hidden() && !processes.isUndone(it))
                .toList();
    }

    /**
     * Injects a fault and returns once it is active.
     *
     * @param force whether it may break the quorum; otherwise that throws {@link
     *     QuorumAtRiskException}
     */
    public Fault add(FaultSpec spec, boolean force) throws InterruptedException {
        return add(spec, force, OutageOptions.defaults());
    }

    /** Injects a fault, with these options if it is a client outage. That returns once the client has met it. */
    public Fault add(FaultSpec spec, boolean force, OutageOptions options) throws InterruptedException {
        return spec.kind().isClientOutage()
                ? addOutage(spec, force, options, UnaryOperator.identity())
                : add(spec, force, UnaryOperator.identity());
    }

    /** Injects a fault that is not listed, and is healed only when named. */
    public Fault addHidden(FaultSpec spec) throws InterruptedException {
        return spec.kind().isClientOutage()
                ? addOutage(spec, true, OutageOptions.defaults(), Fault::hide)
                : add(spec, true, Fault::hide);
    }

    /** The lock is free while an outage waits for its client, which can take minutes. */
    private Fault addOutage(FaultSpec spec, boolean force, OutageOptions options, UnaryOperator<Fault> modifier)
            throws InterruptedException {
        new SupportedFaults(lab).require(spec);
        return OutageInjector.inject(lab, spec, options, new OutageFaults() {
            @Override
            public Fault add(FaultSpec linkFault, UnaryOperator<Fault> label) throws InterruptedException {
                return FaultInjector.this.add(
                        linkFault, force || spec.isForced(), (Fault it) -> modifier.apply(label.apply(it)));
            }

            @Override
            public void heal(Fault fault) throws InterruptedException {
                FaultInjector.this.heal(it -> it.id() == fault.id());
            }

            @Override
            public Fault endAfter(Fault fault, Duration length) throws InterruptedException {
                return FaultInjector.this.endAfter(fault, length);
            }

            @Override
            public void note(String text) {
                progress.note(text);
            }
        });
    }

    Fault endAfter(Fault fault, Duration length) throws InterruptedException {
        try (var _ = FaultLock.acquire(lab)) {
            var timed = fault.endingAt(FaultStore.now() + length.toMillis());
            store.change(all -> all.map(it -> it.equals(fault) ? timed : it));
            return timed;
        }
    }

    private Fault add(FaultSpec spec, boolean force, UnaryOperator<Fault> modifier) throws InterruptedException {
        new SupportedFaults(lab).require(spec);
        try (var _ = FaultLock.acquire(lab)) {
            end(it -> it.isDueAt(FaultStore.now()) || processes.isUndone(it));
            if (spec.kind().isDiskFault()) {
                restartUntraceable(spec, force || spec.isForced());
            }
            return addLocked(spec, force, modifier);
        }
    }

    private Fault addLocked(FaultSpec spec, boolean force, UnaryOperator<Fault> modifier) throws InterruptedException {
        var preflight = new FaultPreflight(lab, store.effective(), progress);
        int id = store.read().lastId() + 1;
        var fault = modifier.apply(preflight.resolver(spec).fault(spec, id, FaultStore.now()));
        if (!force && !spec.isForced()) {
            preflight.checkQuorum(fault);
        }
        inject(fault);
        if (fault.kind().isInstant() && !fault.kind().isClientOutage()) {
            requireHealed(end(fault::equals));
        } else if (fault.until() != Fault.FOREVER) {
            var timed = fault.startingAt(FaultStore.now()); // injecting may have taken seconds
            store.change(all -> all.map(it -> it.id() == id ? timed : it));
            return timed;
        }
        return fault;
    }

    /**
     * Restarts the targets to which Yama lets no tracer attach. Each restart is a fault, so that it guards the quorum
     * and explains the exit to a running check. It may move the leadership, so roles are looked up again.
     */
    private void restartUntraceable(FaultSpec spec, boolean force) throws InterruptedException {
        for (int left = lab.spec().nodes().size(); left > 0; left--) {
            var node = new FaultPreflight(lab, store.effective(), progress).findUntraceable(spec, force);
            if (node.isEmpty()) {
                return;
            }
            progress.note(("restarting %s once: with kernel.yama.ptrace_scope 1, strace can attach"
                            + " only to a node that has allowed it at its start")
                    .formatted(node.get()));
            addLocked(FaultSpec.parse("restart " + node.get()), force, UnaryOperator.identity());
        }
    }

    private void inject(Fault fault) throws InterruptedException {
        own.add(fault.id());
        var before = store.effective();
        long version = store.change(all -> Stream.concat(all, Stream.of(fault)));
        try {
            if (fault.until() != Fault.FOREVER) {
                lab.faultDaemon().ensureRunning();
            }
            awaitDaemon(version, node -> lab.driver().machineState(node).isDown());
            processes.inject(fault, before);
        } catch (LabException | UncheckedIOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                rollBack(fault);
            }
            throw e;
        }
    }

    /**
     * Removes a fault that could not be applied at all; other partly applied faults stay until
     * healed.
     */
    private void rollBack(Fault fault) {
        if (fault.kind().needsDaemon() || fault.kind().effect() == FaultKind.Effect.API) {
            store.change(all -> all.filter(it -> it.id() != fault.id()));
        }
    }

    /**
     * Heals these faults and returns them when their nodes run again.
     *
     * @throws LabException when one of them could not be healed; it stays listed
     */
    public List<Fault> heal(Predicate<Fault> which) throws InterruptedException {
        try (var _ = FaultLock.acquire(lab)) {
            var ended = end(which.or(it -> it.isDueAt(FaultStore.now())));
            requireHealed(ended.stream().filter(it -> which.test(it.fault())).toList());
            return ended.stream()
                    .filter(it -> it.failure().isEmpty())
                    .map(HealResult::fault)
                    .toList();
        }
    }

    /** Ends the faults that have damaged data, without replacing any node, once all nodes have new data. */
    public void discardDamage() throws InterruptedException {
        if (store.read().faults().isEmpty()) {
            return;
        }
        try (var _ = FaultLock.acquire(lab)) {
            store.change(all -> all.filter(it -> it.kind().effect() != FaultKind.Effect.DAMAGE));
        }
    }

    /** Ends all faults, also hidden ones, without starting or replacing any node. */
    void discardAll() throws InterruptedException {
        if (store.read().faults().isEmpty()) {
            return;
        }
        try (var _ = FaultLock.acquire(lab)) {
            awaitDaemon(store.change(all -> all.map(Fault::expired)));
            store.change(_ -> Stream.empty());
        }
    }

    /** Heals the expired faults. One that cannot be healed stays listed with the reason. */
    public void healExpired() throws InterruptedException {
        try (var _ = FaultLock.acquire(lab)) {
            end(it -> it.isDueAt(FaultStore.now()));
        }
    }

    /** Heals the faults that this instance injected, even partly. */
    public void healOwn() throws InterruptedException {
        heal(it -> own.contains(it.id()));
    }

    private record HealResult(Fault fault, Optional<LabException> failure) {}

    private static void requireHealed(List<HealResult> results) {
        for (var result : results) {
            if (result.failure().isPresent()) {
                var cause = result.failure().get();
                throw new LabException(
                        cause.kind(),
                        "fault %d (%s) is not healed: %s%n`labctl fault heal --all` tries again."
                                .formatted(result.fault().id(), result.fault().words(), cause.getMessage()),
                        cause);
            }
        }
    }

    /** Earlier failures are tried again too, since the faults that end may have caused them. */
    private List<HealResult> end(Predicate<Fault> which) throws InterruptedException {
        var listed = store.read().faults();
        if (listed.stream().noneMatch(which)) {
            return List.of();
        }
        var ended = listed.stream().filter(which.or(Fault::hasHealError)).toList();
        // Replacing a node that the user has repaired would wipe it again.
        var open = ended.stream().filter(it -> !isRepaired(it)).toList();
        awaitDaemon(store.change(all -> all.filter(it -> open.contains(it) || !ended.contains(it))
                .map(it -> open.contains(it) ? it.expired() : it)));
        var failures = processes.undo(open, store.effective());
        var results = ended.stream()
                .map(it -> new HealResult(it, Optional.ofNullable(failures.get(it))))
                .toList();
        store.change(all -> all.flatMap(it -> afterHealing(it, results).stream()));
        return results;
    }

    private boolean isRepaired(Fault fault) {
        return (fault.hasHealError() || fault.kind().effect() == FaultKind.Effect.DAMAGE) && processes.isUndone(fault);
    }

    private static Optional<Fault> afterHealing(Fault fault, List<HealResult> results) {
        for (var result : results) {
            if (result.fault().id() == fault.id()) {
                return result.failure().map(it -> fault.withHealError(String.valueOf(it.getMessage())));
            }
        }
        return Optional.of(fault);
    }

    /** Waits until faults have ended, except on machines that cannot be reached. */
    private void awaitDaemon(long version) throws InterruptedException {
        awaitDaemon(version, _ -> true);
    }

    private void awaitDaemon(long version, Predicate<NodeSpec> mayWait) throws InterruptedException {
        if (store.read().faults().stream().noneMatch(it -> it.kind().needsDaemon())) {
            return;
        }
        lab.faultDaemon().ensureRunning();
        var deadline = Deadline.in(lab.driver().requestTimeout().multipliedBy(10), lab.time());
        if (deadline.await(POLL_INTERVAL, () -> store.ack().edition() == version)
                && lab.driver() instanceof MachineDriver) {
            deadline = Deadline.in(MACHINE_RETRY_TIMEOUT, lab.time());
        }
        if (!deadline.await(
                POLL_INTERVAL,
                () -> store.ack().edition() == version && findProblem(mayWait).isEmpty())) {
            var problem = findProblem(mayWait);
            throw LabException.unavailable(
                    problem.isEmpty()
                            ? "the lab's fault daemon does not respond: see "
                                    + lab.faultDaemon().log()
                            : problem);
        }
        for (var node : store.ack().waiting().keySet()) {
            progress.note("the machine %s cannot be reached, and gets this change when it is back".formatted(node));
        }
    }

    private String findProblem(Predicate<NodeSpec> mayWait) {
        var ack = store.ack();
        for (var node : lab.spec().nodes()) {
            if (ack.waiting().containsKey(node.name()) && !mayWait.test(node)) {
                return node.name() + ": " + ack.waiting().get(node.name());
            }
        }
        return ack.problem();
    }
}
