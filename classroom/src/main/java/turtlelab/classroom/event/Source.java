package turtlelab.classroom.event;

import java.util.function.Consumer;

/** Somebody who looks at one side of a lab, and finds his way back when that was gone. */
public interface Source {
    /**
     * Tells what is, and then what changes, until the thread is interrupted. It is given a virtual
     * thread of its own. The listener never waits, may be called by any thread, and drops a state
     * that it knows already.
     */
    void follow(Consumer<Event> listener) throws InterruptedException;
}
