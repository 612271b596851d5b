package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.function.UnaryOperator;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;

/** The operations on a lab's faults that an outage needs. */
public interface OutageFaults {
    /** Injects a fault without a duration, and lists it in the form that the function gives it. */
    Fault add(FaultSpec spec, UnaryOperator<Fault> label) throws InterruptedException;

    void heal(Fault fault) throws InterruptedException;

    /** Makes an active fault expire after this time, and returns it as it is then listed. */
    Fault endAfter(Fault fault, Duration length) throws InterruptedException;

    /** Tells the user something about the outage that is no failure. */
    void note(String text);
}
