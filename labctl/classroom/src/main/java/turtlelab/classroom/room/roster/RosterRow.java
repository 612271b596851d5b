package turtlelab.classroom.room.roster;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import turtlelab.classroom.room.message.EmptyIfAbsent;
import turtlelab.classroom.room.message.RoomText;
import turtlelab.classroom.room.message.SeatDetails;

/**
 * One seat as the trainer sees it. Its texts are safe to print.
 *
 * @param steps of the lesson; 0 where the trainer does not have it
 * @param seconds since the last step was met
 * @param remark why it is stuck, since when it is away, or why it has left
 * @param handSeconds how long the hand has been up
 */
public record RosterRow(
        int seat,
        String name,
        State state,
        String remark,
        String lesson,
        int step,
        int steps,
        long seconds,
        int attempts,
        int hints,
        boolean hand,
        long handSeconds,
        String question,
        String version,
        @EmptyIfAbsent SeatDetails details,
        @EmptyIfAbsent SeatHistory history) {

    /** Raised hands in order, then stuck seats, longest first; the rest by seat number. */
    static final Comparator<RosterRow> BY_URGENCY = Comparator.comparing((RosterRow it) -> !it.hand)
            .thenComparingLong(it -> -it.handSeconds)
            .thenComparing(RosterRow::state)
            .thenComparingLong(it -> it.state == State.STUCK ? -it.seconds : 0)
            .thenComparingInt(RosterRow::seat);

    /** Four missed heartbeats. */
    private static final Duration AWAY = Duration.ofSeconds(20);

    private static final int FAILED_CHECKS = 3;

    /** The state of a seat, most urgent first. */
    public enum State {
        STUCK,
        WORKING,
        DONE,
        /** No lesson or incident has been started. */
        IDLE,
        AWAY,
        LEFT;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Status(State state, String remark) {}

    static RosterRow of(SeatRecord entry, LessonOutline outline, long now) {
        var at = entry.at();
        var silence = Duration.ofMillis(Math.max(0, now - entry.heard()));
        var status = status(entry, outline, silence);
        var hand = entry.hand();
        return new RosterRow(
                entry.seat(),
                RoomText.escape(entry.name()),
                status.state(),
                RoomText.escape(status.remark()),
                RoomText.escape(at.lesson()),
                at.step(),
                outline.steps(),
                at.seconds(),
                at.attempts(),
                at.hints(),
                hand.raised(),
                hand.raised() ? Math.max(0, now - hand.since()) / 1000 : 0,
                RoomText.escape(hand.question()),
                RoomText.escape(at.version()),
                at.details(),
                entry.history());
    }

    private static Status status(SeatRecord entry, LessonOutline outline, Duration silence) {
        if (entry.hasLeft()) {
            return new Status(State.LEFT, entry.farewell());
        }
        if (silence.compareTo(AWAY) > 0) {
            return new Status(State.AWAY, "no contact for " + formatSeconds(silence.toSeconds()));
        }
        return atWork(entry, outline);
    }

    private static Status atWork(SeatRecord entry, LessonOutline outline) {
        var at = entry.at();
        if (at.details().hasOpenIncident()) {
            return new Status(State.WORKING, "");
        }
        if (at.lesson().isEmpty()) {
            return new Status(at.details().incidents().isEmpty() ? State.IDLE : State.DONE, "");
        }
        if (at.met() && at.step() >= outline.steps()) {
            return new Status(State.DONE, "");
        }
        if (at.details().deadEnd()) {
            return new Status(State.STUCK, "at a dead end");
        }
        if (entry.failedInARow() >= FAILED_CHECKS) {
            return new Status(State.STUCK, entry.failedInARow() + " failed checks in a row");
        }
        return at.seconds() >= 2L * 60 * outline.minutes()
                ? new Status(State.STUCK, "the lesson should take " + outline.minutes() + " min")
                : new Status(State.WORKING, "");
    }

    /** Formats a duration: {@code 40 s}, {@code 12 min}. */
    public static String formatSeconds(long seconds) {
        return seconds < 60 ? seconds + " s" : seconds / 60 + " min";
    }
}
