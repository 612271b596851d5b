package turtlelab.checker.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import turtlelab.checker.history.History;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;

/**
 * The consistency checker. It reads a history three times: to rebuild each revision's state from
 * the watch events, to check every operation against it, and to fetch the lines to report.
 */
public final class Checker {

    private final RevisionModel model = new RevisionModel();
    private final TimelineBuilder timelineBuilder = new TimelineBuilder();
    private final WatchChecker watches = new WatchChecker(model);
    private final ReadConsistencyChecker reads = new ReadConsistencyChecker(model);
    private final DurabilityChecker writes = new DurabilityChecker(model);
    private final RealTimeOrderChecker order = new RealTimeOrderChecker(model);
    private final RegisterChecker registers = new RegisterChecker();
    private final CompactionChecker compactions = new CompactionChecker();
    private final WatchReplayChecker replays = new WatchReplayChecker(model, compactions);
    private final LeaseModel leases = new LeaseModel(model);
    private final KeepAliveChecker keepAlives = new KeepAliveChecker();
    private final RevisionClock clock = new RevisionClock();
    private final HostStalls stalls = new HostStalls();
    private final FaultFreePeriods periods = new FaultFreePeriods(stalls);
    private final AvailabilityChecker availability = new AvailabilityChecker(periods);
    private final CrashChecker crashes = new CrashChecker();
    private final HashAgreementChecker hashes = new HashAgreementChecker();
    private final RecoveryTimeChecker recovery = new RecoveryTimeChecker(stalls);
    private final StepIndex steps = new StepIndex();
    private final ToleranceTracker tolerance = new ToleranceTracker();
    private final ImpactBuilder impact = new ImpactBuilder(stalls, steps, tolerance);
    private HistoryLine.@Nullable Begin begin;

    private Checker() {}

    /**
     * Checks all guarantees.
     *
     * @throws UncheckableHistoryException if the history breaks the checker's assumptions
     */
    public static CheckVerdict check(History history) throws IOException {
        return new Checker().run(history);
    }

    private CheckVerdict run(History history) throws IOException {
        history.read((_, isOperation) -> !isOperation, this::acceptObservation);
        watches.completeModel();
        var locks = new MutualExclusionChecker(model);
        history.read((_, isOperation) -> isOperation, (line, number) -> acceptOperation(line, number, locks));
        for (var write : writes.resolveUnknown()) {
            reads.checkDecision(write.operation().request(), true, write.revision() - 1, write.line());
            order.accept(write);
        }
        leases.complete();
        clock.complete();
        var timeline = timelineBuilder.build(Objects.requireNonNull(begin), steps);
        var departed = tolerance.findDeparted(timeline.begin().members());
        watches.excuse(departed);
        hashes.excuse(departed);
        var loss = writes.countLoss(steps);
        var allowed = new ArrayList<Counterexample>();
        var results = results(locks, allowed::add);
        var examples = Stream.concat(
                allowed.stream(),
                results.stream().flatMap(it -> Stream.concat(it.violations().stream(), it.first().stream())));
        return new CheckVerdict(
                timeline,
                impact.build(timeline.length(), loss),
                timelineBuilder.faultsHadEffect(),
                results,
                allowed,
                lines(history, examples));
    }

    private List<CheckResult> results(MutualExclusionChecker locks, Consumer<Counterexample> onAllowed) {
        var results = new ArrayList<>(List.of(
                reads.result(),
                writes.result(),
                order.result(onAllowed),
                registers.result(),
                watches.result(),
                compactions.result(),
                locks.result(leases, onAllowed),
                hashes.result(),
                recovery.result(),
                availability.result(),
                crashes.result()));
        results.addAll(replays.results());
        results.addAll(new LeaseChecker(model, periods, clock).results(leases, keepAlives));
        results.sort(Comparator.comparing(CheckResult::guarantee));
        return results;
    }

    private void acceptObservation(HistoryLine line, int number) {
        timelineBuilder.accept(line);
        impact.accept(line);
        recovery.accept(line, number);
        periods.accept(line);

        switch (line) {
            case HistoryLine.Begin first -> {
                HistoryAssumptions.require(first, number);
                begin = first;
                watches.expect(first.members());
                hashes.expect(first.members());
                crashes.expect(first);
            }
            case HistoryLine.Events events -> watches.accept(events, number);
            case HistoryLine.Leader leader -> keepAlives.accept(leader);
            case HistoryLine.Resumed _ -> watches.resumed();
            case HistoryLine.Skipped skipped -> watches.accept(skipped, number);
            case HistoryLine.Stall stall -> stalls.accept(stall);
            case HistoryLine.Crash crash -> crashes.accept(crash, number);
            case HistoryLine.Hash hash -> {
                hashes.accept(hash, number);
                compactions.accept(hash, number);
            }
            default -> {}
        }
    }

    private void acceptOperation(HistoryLine line, int number, MutualExclusionChecker locks) {
        if (line instanceof HistoryLine.Watch watch) {
            replays.accept(watch, number);
            compactions.accept(watch, number);
            order.accept(watch, number);
        } else if (line instanceof HistoryLine.Operation operation) {
            checkOperation(operation, number);
            locks.accept(operation, number);
        }
    }

    private void checkOperation(HistoryLine.Operation operation, int number) {
        HistoryAssumptions.require(operation, number);
        timelineBuilder.accept(operation);
        impact.accept(operation);
        recovery.accept(operation, number);
        availability.accept(operation, number);
        writes.accept(operation, number);
        registers.accept(operation, number);
        order.accept(operation, number);
        compactions.accept(operation, number);
        leases.accept(operation, number);
        keepAlives.accept(operation, number);
        clock.accept(operation, number);
        if (operation.reply().succeeded() && operation.request().accessesKeys()) {
            reads.accept(operation, number);
            watches.expectRevision(operation.reply().revision());
        }
    }

    private static Map<Integer, HistoryLine> lines(History history, Stream<Counterexample> examples)
            throws IOException {
        var wanted = examples.flatMap(it -> it.lines().stream()).collect(Collectors.toSet());
        var lines = new HashMap<Integer, HistoryLine>();
        if (!wanted.isEmpty()) {
            history.read((number, _) -> wanted.contains(number), (line, number) -> lines.put(number, line));
        }
        return lines;
    }
}
