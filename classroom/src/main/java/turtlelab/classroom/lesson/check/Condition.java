package turtlelab.classroom.lesson.check;

import java.util.Locale;

/**
 * One of the things that make a step done.
 *
 * @param otherwise the sentence for a learner who has not met it
 */
public record Condition(When when, Clauses clauses, String otherwise) {
    /** At which moment of the step the clauses are true. */
    public enum When {
        /** At the last one. */
        NOW,
        /** At any. */
        ONCE,
        /** At one behind that which met the {@code once} or {@code later} before it. */
        LATER,
        /** At none. */
        NEVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
