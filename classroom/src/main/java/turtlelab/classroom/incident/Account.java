package turtlelab.classroom.incident;

import java.util.List;

/**
 * The full record of an open or finished incident attempt.
 * @param millis elapsed time
 * @param lost acknowledged writes that are missing at the end
 */
public record Account(
        Shift shift, long millis, List<Outage> outages, List<Step> steps, State state, int lost) {

    /**
 * The state of an attempt.
 */
    public enum State {
        OPEN,
        REPAIRED,
        GIVEN_UP
    }

    public Account {
        outages = List.copyOf(outages);
        steps = List.copyOf(steps);
    }

    /**
 * Returns a copy with the final state.
 */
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
