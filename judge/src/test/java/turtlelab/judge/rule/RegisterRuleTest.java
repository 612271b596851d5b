package turtlelab.judge.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.stage.Story;
import turtlelab.judge.verdict.Standing;

/**
 * Tests that compare the checker, which needs no search, with a brute-force search.
 */
class RegisterRuleTest {

    @Test
    void itAgreesWithTryingEveryOrder() {
        var chance = new SplittableRandom(1);
        int legal = 0;
        for (int round = 0; round < 5000; round++) {
            var operations = IntStream.range(0, 7).mapToObj(i -> operation(i, chance)).toList();
            var rule = new RegisterRule();
            operations.forEach(it -> rule.take(it, 1));
            boolean kept = rule.ruling().standing() == Standing.KEPT;
            assertThat(kept).as("round %d", round).isEqualTo(hasOrder(operations, ""));
            legal += kept ? 1 : 0;
        }
        assertThat(legal).isBetween(500, 4500);
    }

    private static Line.Operation operation(int number, SplittableRandom chance) {
        long at = chance.nextLong(20) + number;
        long until = at + chance.nextLong(20);
        return number < 3
                ? new Line.Operation(
                        number,
                        "a",
                        at,
                        until,
                        Request.put("k", "v" + number, 0),
                        Reply.at(1, true, List.of()))
                : new Line.Operation(
                        number,
                        "a",
                        at,
                        until,
                        Request.get("k"),
                        Story.found(1, "k", "v" + chance.nextInt(3)));
    }

    private static boolean hasOrder(List<Line.Operation> left, String value) {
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
