package turtlelab.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.checker.fixture.HistoryBuilder;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.Validity;

/** Tests that compare the checker, which needs no search, with a brute-force search. */
class RegisterCheckerTest {

    @Test
    void itAgreesWithTryingEveryOrder() {
        var random = new SplittableRandom(1);
        int legal = 0;
        for (int round = 0; round < 5000; round++) {
            var operations =
                    IntStream.range(0, 7).mapToObj(i -> operation(i, random)).toList();
            var rule = new RegisterChecker();
            operations.forEach(it -> rule.accept(it, 1));
            boolean kept = rule.result().validity() == Validity.KEPT;
            assertThat(kept).as("round %d", round).isEqualTo(hasOrder(operations, ""));
            legal += kept ? 1 : 0;
        }
        assertThat(legal).isBetween(500, 4500);
    }

    private static HistoryLine.Operation operation(int number, SplittableRandom random) {
        long at = random.nextLong(20) + number;
        long until = at + random.nextLong(20);
        return number < 3
                ? new HistoryLine.Operation(
                        number, "a", at, until, OpRequest.put("k", "v" + number, 0), OpReply.at(1, true, List.of()))
                : new HistoryLine.Operation(
                        number,
                        "a",
                        at,
                        until,
                        OpRequest.get("k"),
                        HistoryBuilder.found(1, "k", "v" + random.nextInt(3)));
    }

    private static boolean hasOrder(List<HistoryLine.Operation> left, String value) {
        for (var next : left) {
            var rest = left.stream().filter(it -> !it.equals(next)).toList();
            if (rest.stream().noneMatch(it -> it.until() < next.at())
                    && next.reply().seen().stream().allMatch(it -> it.value().equals(value))
                    && hasOrder(
                            rest,
                            next.reply().wrote()
                                    ? next.request().writes().getFirst().value()
                                    : value)) {
                return true;
            }
        }
        return left.isEmpty();
    }
}
