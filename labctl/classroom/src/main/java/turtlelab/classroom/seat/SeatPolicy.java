package turtlelab.classroom.seat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.lesson.LessonProgress;

/** The decisions to keep or release a hosted seat, as pure functions. */
final class SeatPolicy {
    /** The disk space from which a seat's commands are refused. At twice as much, its lab is deleted. */
    static final long MAX_BYTES = 2L << 30;

    /** A page asks at least every ten seconds, so after this time none is open. */
    private static final Duration VIEW_TIMEOUT = Duration.ofMinutes(1);

    private SeatPolicy() {}

    /**
     * What the server knows about a seat.
     *
     * @param idle the time since a page last asked for it
     * @param isReleased whether its lab was released, and no page has asked since
     * @param bytes the disk space that it uses
     */
    record SeatState(Duration idle, boolean isReleased, boolean hasOpenIncident, long bytes) {}

    /** What the server does with a seat. */
    enum Action {
        /** Stops observing the lab. */
        CLOSE_VIEW,
        /** Ends the nodes, which are set up again when the participant returns. */
        RELEASE_LAB,
        /** Deletes the lab with its keys, to free the disk. */
        DELETE_LAB
    }

    /** Returns what to do now, in this order; nothing for a seat that is in use. */
    static List<Action> decide(SeatState seat, Duration releaseAfter) {
        // An incident cannot be set up again as it was.
        boolean releases =
                !seat.isReleased() && !seat.hasOpenIncident() && seat.idle().compareTo(releaseAfter) > 0;
        var actions = new ArrayList<Action>();
        if (releases || seat.idle().compareTo(VIEW_TIMEOUT) > 0) {
            actions.add(Action.CLOSE_VIEW);
        }
        if (releases) {
            actions.add(Action.RELEASE_LAB);
        } else if (!seat.isReleased() && seat.bytes() > 2 * MAX_BYTES) {
            actions.add(Action.DELETE_LAB);
        }
        return actions;
    }

    /** Returns the lines of the command box that bring a lesson back after its lab was deleted. */
    static List<String> planResume(LessonProgress progress) {
        if (progress.isFinished()) {
            return List.of();
        }
        return progress.met() ? List.of("labctl lesson retry", "labctl lesson solve") : List.of("labctl lesson retry");
    }
}
