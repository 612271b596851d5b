package turtlelab.classroom.incident;

import java.util.List;

/**
 * All that is known of a shift, now or at its end.
 *
 * @param millis how long it has taken
 * @param lost acknowledged writes that are missing at its end
 */
public record Account(
        Shift shift, long millis, List<Outage> outages, List<Step> steps, State state, int lost) {

    /** How a shift stands. */
    public enum State {
        OPEN,
        REPAIRED,
        GIVEN_UP
    }

    public Account {
        outages = List.copyOf(outages);
        steps = List.copyOf(steps);
    }

    /** The same at its end. */
    public Account ended(State how, int missing) {
        return new Account(shift, millis, outages, steps, how, missing);
    }

    public int changes() {
        return (int) steps.stream().filter(Step::changes).count();
    }

    /** Whole seconds without an acknowledged write, from this millisecond on. */
    public long secondsWithoutService(long after) {
        return outages.stream().mapToLong(it -> it.after(after)).sum() / 1000;
    }
}
