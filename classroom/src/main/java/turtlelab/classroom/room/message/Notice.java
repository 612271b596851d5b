package turtlelab.classroom.room.message;

import java.util.List;

/**
 * What the teacher sends to a seat.
 *
 * @param number higher than all before it, also after a restart of the room
 * @param text what is said, or the lesson to reset
 */
public record Notice(long number, Kind kind, String text) {
    public Notice {
        text = Words.atMost(500, "the message", text);
    }

    /** The teacher can do nothing else to a learner. */
    public enum Kind {
        SAY,
        RESET
    }

    /** The answer to a seat that listens; empty when the teacher has been silent for a while. */
    public record Batch(List<Notice> notices) {}
}
