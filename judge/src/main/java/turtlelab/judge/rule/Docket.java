package turtlelab.judge.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;
import turtlelab.judge.verdict.Standing;

/**
 * A collector of the checked cases and the violations of one guarantee.
 */
final class Docket {

    private static final int SHOWN = 2;

    private final Promise promise;
    private final List<Exhibit> shown = new ArrayList<>();
    private long cases;
    private long breaches;
    private String doubt = "";

    Docket(Promise promise) {
        this.promise = promise;
    }

    void tried() {
        cases++;
    }

    /**
 * Records a violation; line numbers of 0 are ignored.
 */
    void broken(String sentence, int... lines) {
        if (++breaches <= SHOWN) {
            shown.add(
                    new Exhibit(
                            sentence,
                            IntStream.of(lines).filter(it -> it > 0).distinct().boxed().toList()));
        }
    }

    void doubted(String why) {
        doubt = why;
    }

    /**
 * The result; {@code name} labels the count of checked cases.
 */
    Ruling ruling(String name) {
        if (breaches > 0) {
            return new Ruling(
                    promise, Standing.BROKEN, "violations: " + breaches, List.copyOf(shown));
        }
        if (!doubt.isEmpty()) {
            return new Ruling(promise, Standing.UNPROVED, doubt, List.of());
        }
        return new Ruling(
                promise,
                cases == 0 ? Standing.UNTRIED : Standing.KEPT,
                name + ": " + cases,
                List.of());
    }
}
