package turtlelab.classroom.room.message;

import com.fasterxml.jackson.annotation.JsonTypeName;
import turtlelab.classroom.event.WireNames;
import turtlelab.classroom.web.WebException;

/** A message to the room, sent as the JSON of one POST. Nothing else leaves a participant's machine. */
public sealed interface SeatMessage {
    /** The size limit of a message's JSON. */
    int MAX_BYTES = 4096;

    /** The status for a seat that has left, was dismissed or has expired: it must rejoin. */
    int SEAT_GONE = 410;

    /** The status for a rate-limited message, which may be retried shortly. */
    int RATE_LIMITED = 429;

    /** Returns the URL path for a message type. */
    static String path(Class<? extends SeatMessage> kind) {
        return "/seat/" + WireNames.of(kind);
    }

    /**
     * A request for a seat; the response is a {@link SeatTicket}.
     *
     * @param name empty for none
     * @param labSeat the lab's {@code LAB_SEAT}, which is the preferred number; 0 for none
     */
    @JsonTypeName("join")
    record Join(String code, String name, @EmptyIfAbsent int labSeat) implements SeatMessage {
        public Join {
            code = RoomText.atMost(20, "the code", code);
            name = RoomText.atMost(40, "the name", name);
        }

        public Join(String code, String name) {
            this(code, name, 0);
        }
    }

    /**
     * How far the participant is.
     *
     * @param lesson empty before the first
     * @param step from 1
     * @param met whether the step is done
     * @param attempts checks in this lesson
     * @param hints used in this lesson
     * @param seconds since the last step was met, or the lesson began
     * @param version of labctl
     */
    @JsonTypeName("at")
    record At(
            String lesson,
            int step,
            boolean met,
            int attempts,
            int hints,
            int seconds,
            String version,
            @EmptyIfAbsent SeatDetails details)
            implements SeatMessage {
        public At {
            lesson = RoomText.atMost(100, "the lesson", lesson);
            version = RoomText.atMost(40, "the version", version);
            if (step < 0 || attempts < 0 || hints < 0 || seconds < 0) {
                throw new WebException(400, "a count is below 0: send 0 or more");
            }
        }

        /** A report without details. */
        public At(String lesson, int step, boolean met, int attempts, int hints, int seconds, String version) {
            this(lesson, step, met, attempts, hints, seconds, version, new SeatDetails());
        }

        public At with(SeatDetails other) {
            return new At(lesson, step, met, attempts, hints, seconds, version, other);
        }

        /** Before the first lesson. */
        public static At nothing(String version) {
            return new At("", 0, false, 0, 0, 0, version);
        }

        /** Returns a copy with another elapsed time. */
        public At after(int otherSeconds) {
            return new At(lesson, step, met, attempts, hints, otherSeconds, version, details);
        }
    }

    /** Raises or lowers the hand. */
    @JsonTypeName("help")
    record Help(boolean raised, String text) implements SeatMessage {
        public Help {
            text = RoomText.atMost(200, "the question", text);
        }
    }

    /**
     * Waits for the trainer's next {@link TrainerNotice}.
     *
     * @param after the number of the last one that has arrived, else 0
     */
    @JsonTypeName("listen")
    record Listen(long after) implements SeatMessage {}

    /** Gives the seat up. */
    @JsonTypeName("leave")
    record Leave(String reason) implements SeatMessage {
        public Leave {
            reason = RoomText.atMost(200, "the reason", reason);
        }
    }

    /** Asks for the agenda, and whether the seat's hand is still up. It shares nothing. */
    @JsonTypeName("overview")
    record Overview() implements SeatMessage {}
}
