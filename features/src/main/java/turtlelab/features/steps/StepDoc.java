package turtlelab.features.steps;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The text of a step, or the heading of a class of steps, in {@code labctl test --steps}. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface StepDoc {
    String value();

    /** The position among the steps of its class, which reflection does not preserve. */
    int order() default 0;

    Trait[] traits() default {};

    /** What the checks of a scenario need to know about a step, whatever its words are. */
    enum Trait {
        PROVIDES_LAB,
        NEEDS_NO_LAB,
        /** It runs a command of the user, which may check something or write files. */
        RUNS_COMMAND,
        /** Nobody takes it for a claim, even after Then. */
        PLAIN_ACTION,
        /** It begins a check that runs beside the later steps. */
        BACKGROUND_CHECK,
        /** It is checked again when the scenario ends. */
        INVARIANT,
        RANDOM_FAULTS,
        CLIENT_OUTAGE,
        /** Its first argument is a fault. */
        TAKES_FAULT,
        /** Its first argument names a fault script. */
        TAKES_SCRIPT_NAME,
        /** Its doc string is a fault script. */
        TAKES_SCRIPT_TEXT
    }
}
