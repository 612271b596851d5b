package turtlelab.classroom.room.learner;

import turtlelab.classroom.room.message.Message;

/** All that a room can learn of a learner, and do to one. */
public interface Learner {
    /** How far they are now. */
    Message.At at();

    /** Shows one line, which is safe to print. */
    void tell(String line);

    /** Begins the lesson anew; returns whether that worked. */
    boolean reset();
}
