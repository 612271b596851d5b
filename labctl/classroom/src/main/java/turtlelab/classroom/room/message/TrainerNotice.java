package turtlelab.classroom.room.message;

import java.util.List;

/**
 * A notice from the trainer to a seat.
 *
 * @param number strictly increasing, also across restarts of the room
 * @param text the message, or the lesson to reset
 * @param retry the lesson whose step a message asks to begin again; seats of earlier releases only show the message
 * @param offer whether the message says what the class does next, and so replaces the last one that did
 * @param lesson the lesson that the message offers; else empty
 */
public record TrainerNotice(
        long number,
        Kind kind,
        String text,
        @EmptyIfAbsent String retry,
        @EmptyIfAbsent boolean offer,
        @EmptyIfAbsent String lesson) {
    public TrainerNotice(long number, Kind kind, String text, String retry) {
        this(number, kind, text, retry, false, "");
    }

    public TrainerNotice(long number, Kind kind, String text) {
        this(number, kind, text, "");
    }

    public TrainerNotice {
        text = RoomText.atMost(500, "the message", text);
    }

    public TrainerNotice withRetryOf(String lesson) {
        return new TrainerNotice(number, kind, text, lesson);
    }

    /** Marks the message as an offer of this lesson, or of something else if the name is empty. */
    public TrainerNotice asOfferOf(String lesson) {
        return new TrainerNotice(number, kind, text, retry, true, lesson);
    }

    /** The trainer can do nothing else to a participant. */
    public enum Kind {
        SAY,
        RESET
    }

    /** The response to a long poll; empty on timeout. */
    public record Batch(List<TrainerNotice> notices) {}
}
