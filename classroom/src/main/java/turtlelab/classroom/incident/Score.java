package turtlelab.classroom.incident;

import java.util.List;
import java.util.stream.Stream;

/**
 * The score of an attempt: 100 minus its penalties.
 */
public record Score(List<Cost> costs) {
    public static final int FULL = 100;
    public static final int OF_A_HINT = 5;
    private static final int SECONDS_FOR_A_POINT = 5;
    private static final int OF_A_LOSS = 50;
    private static final int OF_A_STEP = 2;
    private static final int OF_FORCE = 10;

    /** Points that are taken off, and why. */
    public record Cost(int points, String reason) {}

    public static Score of(Account account) {
        if (account.shift().count(Shift.Kind.SOLUTION) > 0) {
            return new Score(List.of(new Cost(FULL, "labctl ran the solution")));
        }
        return account.state() == Account.State.GIVEN_UP
                ? new Score(List.of(new Cost(FULL, "not repaired")))
                : earned(account);
    }

    private static Score earned(Account account) {
        var shift = account.shift();
        var par = shift.incident().par();
        int late = (int) account.secondsWithoutService(par.millis());
        int extra = account.changes() - par.steps();
        int hints = shift.count(Shift.Kind.HINT);
        int forced = (int) account.steps().stream().filter(Step::forces).count();
        boolean lost = account.lost() > 0 || shift.count(Shift.Kind.LOSS) > 0;
        var costs =
                Stream.of(
                        new Cost(late / SECONDS_FOR_A_POINT, late + " s without service after par"),
                        new Cost(lost ? OF_A_LOSS : 0, "acknowledged writes were lost"),
                        new Cost(extra * OF_A_STEP, some(extra, "step") + " above par"),
                        new Cost(hints * OF_A_HINT, some(hints, "hint")),
                        new Cost(forced * OF_FORCE, some(forced, "command") + " with --force"));
        return new Score(costs.filter(it -> it.points() > 0).toList());
    }

    private static String some(int count, String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }

    /** Never below zero. */
    public int points() {
        return Math.max(0, FULL - costs.stream().mapToInt(Cost::points).sum());
    }
}
