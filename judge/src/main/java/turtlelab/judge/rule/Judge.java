package turtlelab.judge.rule;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.judge.history.History;
import turtlelab.judge.history.Line;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Verdict;

/**
 * The consistency checker. It reads a history three times: to rebuild each revision's state from the watch events, to check every operation against it, and to fetch the lines to report.
 */
public final class Judge {

    private final Ledger ledger = new Ledger();
    private final Chronicle chronicle = new Chronicle();
    private final WatchRule watches = new WatchRule(ledger);
    private final AnswerRule answers = new AnswerRule(ledger);
    private final WriteRule writes = new WriteRule(ledger);
    private final OrderRule order = new OrderRule();
    private final RegisterRule registers = new RegisterRule();
    private final LeaseRule leases = new LeaseRule(ledger);
    private final HashRule hashes = new HashRule();
    private final RecoveryRule recovery = new RecoveryRule();

    private Judge() {}

    public static Verdict verdictOn(History history) throws IOException {
        return new Judge().hear(history);
    }

    private Verdict hear(History history) throws IOException {
        history.read((_, isOperation) -> !isOperation, this::take);
        var locks = new LockRule(ledger);
        history.read(
                (_, isOperation) -> isOperation,
                (line, number) -> {
                    take(line, number);
                    locks.take((Line.Operation) line, number);
                });
        for (var write : writes.settle()) {
            answers.checkDecision(
                    write.operation().request(), true, write.revision() - 1, write.line());
            order.take(write);
        }
        var course = chronicle.course();
        var surprises = new ArrayList<Exhibit>();
        var rulings =
                List.of(
                        answers.ruling(),
                        writes.ruling(),
                        order.ruling(surprises::add),
                        registers.ruling(),
                        watches.ruling(),
                        leases.ruling(),
                        locks.ruling(surprises::add),
                        hashes.ruling(),
                        recovery.ruling());
        var exhibits =
                Stream.concat(
                        surprises.stream(), rulings.stream().flatMap(it -> it.breaches().stream()));
        return new Verdict(
                course, chronicle.isBitten(), rulings, surprises, lines(history, exhibits));
    }

    private void take(Line line, int number) {
        chronicle.take(line);
        recovery.take(line, number);
        switch (line) {
            case Line.Begin begin -> {
                watches.expect(begin.members());
                hashes.expect(begin.members());
            }
            case Line.Operation operation -> examine(operation, number);
            case Line.Events events -> watches.take(events, number);
            case Line.Resumed _ -> watches.resumed();
            case Line.Hash hash -> hashes.take(hash, number);
            default -> {}
        }
    }

    private void examine(Line.Operation operation, int number) {
        var request = operation.request();
        writes.take(operation, number);
        registers.take(operation, number);
        leases.take(operation, number);
        if (operation.reply().answered()
                && !(request.reads().isEmpty() && request.writes().isEmpty())) {
            answers.take(operation, number);
            watches.answered(operation.reply().revision());
            order.take(operation, number);
        }
    }

    private static Map<Integer, Line> lines(History history, Stream<Exhibit> exhibits)
            throws IOException {
        var wanted = exhibits.flatMap(it -> it.lines().stream()).collect(Collectors.toSet());
        var lines = new HashMap<Integer, Line>();
        if (!wanted.isEmpty()) {
            history.read(
                    (number, _) -> wanted.contains(number),
                    (line, number) -> lines.put(number, line));
        }
        return lines;
    }
}
