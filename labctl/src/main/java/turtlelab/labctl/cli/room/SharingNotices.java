package turtlelab.labctl.cli.room;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import turtlelab.classroom.room.message.RoomText;
import turtlelab.classroom.room.participant.RoomMembership;

/** The messages that tell a participant what is shared with a room. */
final class SharingNotices {
    private static final String DETAILS = """
            finished lessons, predictions, incidents and scores, LAB_SEAT, labctl's version,
            for each step whether your first answer was right and whether you used Solve,
            and the failing check, which may quote a key, value or address of the lesson's lab.
            Never: the commands that you type.\
            """;
    private static final String NO_DETAILS =
            "and labctl's version. Never: keys, values, commands, addresses, host names, predictions.";

    private SharingNotices() {}

    static List<String> of(RoomMembership it) {
        var name = it.name().isEmpty() ? "without a name" : "as " + RoomText.escape(it.name());
        return List.of(
                "You have seat %d in the room at %s, %s.".formatted(it.ticket().seat(), it.address(), name),
                "You share: lesson and step, whether and when a step was met, how many checks and hints you used,",
                it.sharesDetails() ? DETAILS : NO_DETAILS,
                it.mayReset()
                        ? "The trainer may reset your lesson without asking."
                        : "The trainer can ask you to reset your lesson; you decide.",
                "`labctl room help` raises your hand. Sharing ends with `labctl room leave`, or at"
                        + " %s.".formatted(clock(it.ends())));
    }

    static String reminder(RoomMembership it) {
        return "In the room at %s you share your progress: see `labctl room`.".formatted(it.address());
    }

    static String unreachable(Instant since) {
        return "The room has not answered since %s. Your lab goes on.".formatted(clock(since));
    }

    private static LocalTime clock(Instant time) {
        return LocalTime.ofInstant(time, ZoneId.systemDefault()).truncatedTo(ChronoUnit.MINUTES);
    }
}
