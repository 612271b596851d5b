package turtlelab.classroom.room.message;

import java.util.List;

/**
 * A notice from the trainer to a seat.
 *
 * @param number strictly increasing, also across restarts of the room
 * @param text the message, or the lesson to reset
 */
public record TeacherNotice(long number, Kind kind, String text) {
    public TeacherNotice {
        text = RoomText.atMost(500, "the message", text);
    }

    /** The trainer can do nothing else to a learner. */
    public enum Kind {
        SAY,
        RESET
    }

    /** The response to a long poll; empty on timeout. */
    public record Batch(List<TeacherNotice> notices) {}
}
