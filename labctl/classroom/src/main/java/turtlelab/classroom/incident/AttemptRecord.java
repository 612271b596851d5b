package turtlelab.classroom.incident;

import java.util.List;

/**
 * The full record of an open or finished incident attempt.
 *
 * @param millis elapsed time
 * @param lost acknowledged writes that are missing at the end
 */
public record AttemptRecord(
        IncidentAttempt shift, long millis, List<Outage> outages, List<IncidentStep> steps, State state, int lost) {

    /** The state of an attempt. */
    public enum State {
        OPEN,
        REPAIRED,
        GIVEN_UP
    }

    public AttemptRecord {
        outages = List.copyOf(outages);
        steps = List.copyOf(steps);
    }

    /** Returns a copy with the final state. */
    public AttemptRecord ended(State how, int missing) {
        return new AttemptRecord(shift, millis, outages, steps, how, missing);
    }

    /** The state that reports show. An attempt with lost writes was given up, although it keeps its other points. */
    public State outcome() {
        return lost > 0 ? State.GIVEN_UP : state;
    }

    public int changes() {
        return (int) steps.stream().filter(this::counts).count();
    }

    /** Whether one of its steps counts toward par. */
    boolean counts(IncidentStep step) {
        return step.changes() && !step.repeatsHeal(steps.subList(0, steps.indexOf(step)));
    }

    /** Whole seconds without an acknowledged write, from this millisecond on. */
    public long secondsWithoutService(long after) {
        return outages.stream().mapToLong(it -> it.after(after)).sum() / 1000;
    }
}
