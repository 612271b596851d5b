package turtlelab.checker.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.checker.history.History;
import turtlelab.checker.history.HistoryLine;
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
    private final RealTimeOrderChecker order = new RealTimeOrderChecker();
    private final RegisterChecker registers = new RegisterChecker();
    private final LeaseTtlChecker leases = new LeaseTtlChecker(model);
    private final HashAgreementChecker hashes = new HashAgreementChecker();
    private final RecoveryTimeChecker recovery = new RecoveryTimeChecker();

    private Checker() {}

    public static CheckVerdict check(History history) throws IOException {
        return new Checker().run(history);
    }

    private CheckVerdict run(History history) throws IOException {
        history.read((_, isOperation) -> !isOperation, this::accept);
        var locks = new MutualExclusionChecker(model);
        history.read(
                (_, isOperation) -> isOperation,
                (line, number) -> {
                    accept(line, number);
                    locks.accept((HistoryLine.Operation) line, number);
                });
        for (var write : writes.resolveUnknown()) {
            reads.checkDecision(
                    write.operation().request(), true, write.revision() - 1, write.line());
            order.accept(write);
        }
        var timeline = timelineBuilder.build();
        var allowed = new ArrayList<Counterexample>();
        var results =
                List.of(
                        reads.result(),
                        writes.result(),
                        order.result(allowed::add),
                        registers.result(),
                        watches.result(),
                        leases.result(),
                        locks.result(allowed::add),
                        hashes.result(),
                        recovery.result());
        var examples =
                Stream.concat(
                        allowed.stream(), results.stream().flatMap(it -> it.violations().stream()));
        return new CheckVerdict(
                timeline,
                timelineBuilder.faultsHadEffect(),
                results,
                allowed,
                lines(history, examples));
    }

    private void accept(HistoryLine line, int number) {
        timelineBuilder.accept(line);
        recovery.accept(line, number);
        switch (line) {
            case HistoryLine.Begin begin -> {
                watches.expect(begin.members());
                hashes.expect(begin.members());
            }
            case HistoryLine.Operation operation -> checkOperation(operation, number);
            case HistoryLine.Events events -> watches.accept(events, number);
            case HistoryLine.Resumed _ -> watches.resumed();
            case HistoryLine.Hash hash -> hashes.accept(hash, number);
            default -> {}
        }
    }

    private void checkOperation(HistoryLine.Operation operation, int number) {
        var request = operation.request();
        writes.accept(operation, number);
        registers.accept(operation, number);
        leases.accept(operation, number);
        if (operation.reply().succeeded()
                && !(request.reads().isEmpty() && request.writes().isEmpty())) {
            reads.accept(operation, number);
            watches.expectRevision(operation.reply().revision());
            order.accept(operation, number);
        }
    }

    private static Map<Integer, HistoryLine> lines(History history, Stream<Counterexample> examples)
            throws IOException {
        var wanted = examples.flatMap(it -> it.lines().stream()).collect(Collectors.toSet());
        var lines = new HashMap<Integer, HistoryLine>();
        if (!wanted.isEmpty()) {
            history.read(
                    (number, _) -> wanted.contains(number),
                    (line, number) -> lines.put(number, line));
        }
        return lines;
    }
}
