package turtlelab.checker.check;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.Guarantee;

/** Marks a method whose edit makes any generated history violate a guarantee in a known way. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Violates {
    Guarantee guarantee();

    AnomalyKind kind();
}
