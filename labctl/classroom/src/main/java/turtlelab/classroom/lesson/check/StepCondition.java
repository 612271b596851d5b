package turtlelab.classroom.lesson.check;

import java.util.Locale;
import java.util.Optional;

/**
 * A condition for completing a step.
 *
 * @param otherwise the message shown while it is unmet
 * @param engine the only engine on which it applies
 * @param unless voids a {@code never} condition if it is true at any moment of the step
 */
public record StepCondition(
        When when, Clauses clauses, String otherwise, Optional<String> engine, Optional<Clauses> unless) {
    public StepCondition(When when, Clauses clauses, String otherwise, Optional<String> engine) {
        this(when, clauses, otherwise, engine, Optional.empty());
    }

    /** At which moment of the step the clauses are true. */
    public enum When {
        /** At the last one. */
        NOW,
        /** Not at the last one. */
        NOT_NOW,
        /** At any. */
        ONCE,
        /** After the moment that met the preceding {@code once} or {@code later}. */
        LATER,
        /** At none. */
        NEVER;

        /** Whether only the last observation counts. */
        public boolean isAboutNow() {
            return this == NOW || this == NOT_NOW;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public boolean appliesTo(String engineId) {
        return engine.orElse(engineId).equals(engineId);
    }
}
