package turtlelab.classroom.room.message;

import java.util.List;

/**
 * A notice from the trainer to a seat.
 *
 * @param number strictly increasing, also across restarts of the room
 * @param text the message, or the lesson to reset
 * @param retry the lesson whose step a message asks to begin again; seats of earlier releases only show the message
 */
public record TrainerNotice(
        long number, Kind kind, String text, @EmptyIfAbsent String retry) {
    public TrainerNotice(long number, Kind kind, String text) {
        this(number, kind, text, "");
    }

    public TrainerNotice {
        text = RoomText.atMost(500, "the message", text);
    }

    public TrainerNotice withRetryOf(String lesson) {
        return new TrainerNotice(number, kind, text, lesson);
    }

    /** The trainer can do nothing else to a participant. */
    public enum Kind {
        SAY,
        RESET
    }

    /** The response to a long poll; empty on timeout. */
    public record Batch(List<TrainerNotice> notices) {}
}
