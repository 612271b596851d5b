package turtlelab.classroom.room.learner;

import turtlelab.classroom.room.message.Message;

/**
 * The only interface through which a room observes or affects a learner.
 */
public interface Learner {
    /**
 * Returns the current progress.
 */
    Message.At at();

    /** Shows one line, which is safe to print. */
    void tell(String line);

    /**
 * Restarts the lesson; returns whether that worked.
 */
    boolean reset();
}
