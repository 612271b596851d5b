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
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.Progress;

/**
 * A service that injects and heals the faults of a lab. A fault is in the {@link Book} from before its first effect until it is fully undone, so a crash in between leaves no untracked fault. Only one thread per process may inject and heal.
 */
public final class Faults {

    private static final Duration POLL = Duration.ofMillis(10);

    /** A machine may be slow to respond, but an error that it reports rarely goes away. */
    private static final Duration MACHINE_RETRY_TIMEOUT = Duration.ofSeconds(5);

    private final LiveLab lab;
    private final Book book;
    private final Blows blows;
    private final Set<Integer> own = new HashSet<>();

    public Faults(LiveLab lab, Progress progress) {
        this.lab = lab;
        this.book = new Book(lab.lodge());
        this.blows = new Blows(lab, progress);
    }

    /**
 * The active faults, oldest first, without the hidden ones.
 */
    public List<Fault> inForce() {
        return book.read().faults().stream()
                .filter(it -> !it.hidden() && !blows.isUndone(it))
                .toList();
    }

    /**
 * Injects a fault and returns once it is active.
 * @param force whether it may break the quorum; otherwise that throws {@link QuorumAtStake}
 */
    public Fault add(Wish wish, boolean force) throws InterruptedException {
        return add(wish, force, UnaryOperator.identity());
    }

    /**
 * Injects a fault that is not listed, and is healed only when named.
 */
    public void hide(Wish wish) throws InterruptedException {
        var _ = add(wish, true, Fault::hide);
    }

    private Fault add(Wish wish, boolean force, UnaryOperator<Fault> manner)
            throws InterruptedException {
        new Means(lab).require(wish);
        try (var _ = Turn.await(lab)) {
            end(it -> it.isDueAt(Book.now()) || blows.isUndone(it));
            var aim = new Aim(lab, book.climate());
            int id = book.read().lastId() + 1;
            var fault = manner.apply(aim.cast(wish).fault(wish, id, Book.now()));
            if (!force && !wish.isForced()) {
                aim.checkQuorum(fault);
            }
            strike(fault);
            if (fault.kind() == Kind.RESTART) {
                requireHealed(end(fault::equals));
            } else if (fault.until() != Fault.FOR_EVER) {
                var timed = fault.startingAt(Book.now()); // injecting may have taken seconds
                book.change(all -> all.map(it -> it.id() == id ? timed : it));
                return timed;
            }
            return fault;
        }
    }

    private void strike(Fault fault) throws InterruptedException {
        own.add(fault.id());
        long edition = book.change(all -> Stream.concat(all, Stream.of(fault)));
        try {
            if (fault.until() != Fault.FOR_EVER) {
                lab.lodge().summon();
            }
            awaitWarden(edition);
            blows.strike(fault);
        } catch (LabFailure | UncheckedIOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                takeBack(fault);
            }
            throw e;
        }
    }

    /**
 * Removes a fault that the daemon could not apply; other partly applied faults stay until healed.
 */
    private void takeBack(Fault fault) {
        if (fault.kind().needsWarden()) {
            book.change(all -> all.filter(it -> it.id() != fault.id()));
        }
    }

    /**
     * Heals these faults and returns them when their nodes run again.
     *
     * @throws LabFailure when one of them could not be healed; it stays listed
     */
    public List<Fault> heal(Predicate<Fault> which) throws InterruptedException {
        try (var _ = Turn.await(lab)) {
            var ended = end(which.or(it -> it.isDueAt(Book.now())));
            requireHealed(ended.stream().filter(it -> which.test(it.fault())).toList());
            return ended.stream()
                    .filter(it -> it.failure().isEmpty())
                    .map(HealResult::fault)
                    .toList();
        }
    }

    /**
 * Heals the expired faults. One that cannot be healed stays listed with the reason.
 */
    public void healOverdue() throws InterruptedException {
        heal(_ -> false);
    }

    /**
 * Heals the faults that this instance injected, even partly.
 */
    public void healOwn() throws InterruptedException {
        heal(it -> own.contains(it.id()));
    }

    private record HealResult(Fault fault, Optional<LabFailure> failure) {}

    private static void requireHealed(List<HealResult> results) {
        for (var result : results) {
            if (result.failure().isPresent()) {
                var cause = result.failure().get();
                throw new LabFailure(
                        cause.kind(),
                        "fault %d (%s) is not healed: %s%n`labctl fault heal --all` tries again."
                                .formatted(
                                        result.fault().id(),
                                        result.fault().words(),
                                        cause.getMessage()),
                        cause);
            }
        }
    }

    /** Earlier failures are tried again too, since the faults that end may have caused them. */
    private List<HealResult> end(Predicate<Fault> which) throws InterruptedException {
        var listed = book.read().faults();
        if (listed.stream().noneMatch(which)) {
            return List.of();
        }
        var ended = listed.stream().filter(which.or(Fault::hasHealError)).toList();
        // Replacing a node that the user has repaired would wipe it again.
        var open = ended.stream().filter(it -> !it.hasHealError() || !blows.isUndone(it)).toList();
        awaitWarden(
                book.change(
                        all ->
                                all.filter(it -> open.contains(it) || !ended.contains(it))
                                        .map(it -> open.contains(it) ? it.over() : it)));
        var failures = blows.undo(open, book.climate());
        var results =
                ended.stream()
                        .map(it -> new HealResult(it, Optional.ofNullable(failures.get(it))))
                        .toList();
        book.change(all -> all.flatMap(it -> afterHealing(it, results).stream()));
        return results;
    }

    private static Optional<Fault> afterHealing(Fault fault, List<HealResult> results) {
        for (var result : results) {
            if (result.fault().id() == fault.id()) {
                return result.failure()
                        .map(it -> fault.withHealError(String.valueOf(it.getMessage())));
            }
        }
        return Optional.of(fault);
    }

    private void awaitWarden(long edition) throws InterruptedException {
        if (book.read().faults().stream().noneMatch(it -> it.kind().needsWarden())) {
            return;
        }
        lab.lodge().summon();
        var done = new Book.Receipt(edition, "");
        var deadline = Deadline.in(lab.driver().patience().multipliedBy(10), lab.time());
        if (deadline.await(POLL, () -> book.receipt().edition() == edition)
                && lab.driver() instanceof MachineDriver) {
            deadline = Deadline.in(MACHINE_RETRY_TIMEOUT, lab.time());
        }
        if (!deadline.await(POLL, () -> book.receipt().equals(done))) {
            var problem = book.receipt().problem();
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    problem.isEmpty()
                            ? "the lab's fault daemon does not respond: see " + lab.lodge().log()
                            : problem);
        }
    }
}
