package turtlelab.classroom.incident;

import java.util.List;
import java.util.stream.Stream;

/** The score of an attempt: 100 minus its penalties. */
public record IncidentScore(List<Cost> costs) {
    public static final int FULL = 100;
    public static final int HINT_COST = 5;
    private static final int SECONDS_PER_POINT = 5;
    private static final int DATA_LOSS_COST = 50;
    private static final int STEP_COST = 2;
    private static final int FORCE_COST = 10;

    /** Points that are taken off, and why. */
    public record Cost(int points, String reason) {}

    public static IncidentScore of(AttemptRecord history) {
        if (history.shift().count(IncidentAttempt.Kind.SOLUTION) > 0) {
            return new IncidentScore(List.of(new Cost(FULL, "labctl ran the solution")));
        }
        return history.state() == AttemptRecord.State.GIVEN_UP
                ? new IncidentScore(List.of(new Cost(FULL, "not repaired")))
                : earned(history);
    }

    private static IncidentScore earned(AttemptRecord history) {
        var attempt = history.shift();
        var par = attempt.incident().par();
        int late = (int) history.secondsWithoutService(par.millis());
        int extra = history.changes() - par.steps();
        int hints = attempt.count(IncidentAttempt.Kind.HINT);
        int forced = (int) history.steps().stream().filter(IncidentStep::forces).count();
        boolean lost = history.lost() > 0 || attempt.count(IncidentAttempt.Kind.LOSS) > 0;
        var costs = Stream.of(
                new Cost(late / SECONDS_PER_POINT, late + " s without service after par"),
                new Cost(lost ? DATA_LOSS_COST : 0, "acknowledged writes were lost"),
                new Cost(extra * STEP_COST, plural(extra, "step") + " above par"),
                new Cost(hints * HINT_COST, plural(hints, "hint")),
                new Cost(forced * FORCE_COST, plural(forced, "command") + " with --force"));
        return new IncidentScore(costs.filter(it -> it.points() > 0).toList());
    }

    private static String plural(int count, String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }

    /** Never below zero. */
    public int points() {
        return Math.max(0, FULL - costs.stream().mapToInt(Cost::points).sum());
    }
}
