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
}
