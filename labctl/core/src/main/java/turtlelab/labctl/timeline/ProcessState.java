package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A state that a process enters by printing one text, and leaves by printing another or by exiting. A pause does not
 * end it, since the process acts on that state again as soon as it resumes.
 */
public record ProcessState(String entered, String left) {
    public ProcessState {
        if (entered.isEmpty() || left.isEmpty() || entered.equals(left)) {
            throw new IllegalArgumentException(
                    "name two different texts: one that begins the state, and one that ends it");
        }
    }

    /** A time that one process spent in the state; the end is empty if it is still in it. */
    public record Period(TimelineEvent start, Optional<TimelineEvent> end) {
        public Duration endOr(Duration now) {
            return end.map(TimelineEvent::at).orElse(now);
        }
    }

    /** Whether a process is in the state after this output; empty if it has neither text. */
    public Optional<Boolean> after(String output) {
        int enteredEnd = endOfLast(entered, output);
        int leftEnd = endOfLast(left, output);
        if (enteredEnd != leftEnd) {
            return Optional.of(enteredEnd > leftEnd);
        }
        // One text may end with the other, as "not leading" does with "leading".
        return enteredEnd == 0 ? Optional.empty() : Optional.of(entered.length() > left.length());
    }

    private static int endOfLast(String part, String text) {
        int index = text.lastIndexOf(part);
        return index < 0 ? 0 : index + part.length();
    }

    /** The periods in the events of one process. */
    public List<Period> periodsIn(List<TimelineEvent> events) {
        var periods = new ArrayList<Period>();
        boolean wasIn = false;
        for (var event : events) {
            boolean isIn = event.kind() == TimelineEvent.Kind.OUTPUT
                    && after(event.text()).orElse(wasIn);
            if (isIn && !wasIn) {
                periods.add(new Period(event, Optional.empty()));
            } else if (wasIn && !isIn) {
                periods.add(new Period(periods.removeLast().start(), Optional.of(event)));
            }
            wasIn = isIn;
        }
        return periods;
    }

    @Override
    public String toString() {
        return "between \"%s\" and \"%s\"".formatted(entered, left);
    }
}
