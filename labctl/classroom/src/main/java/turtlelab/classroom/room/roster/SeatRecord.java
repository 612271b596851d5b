package turtlelab.classroom.room.roster;

import java.util.List;
import turtlelab.classroom.lesson.StepResult;
import turtlelab.classroom.room.message.EmptyIfAbsent;
import turtlelab.classroom.room.message.SeatMessage.At;

/**
 * The stored state of one seat. Times are milliseconds of the trainer's clock.
 *
 * @param digest the digest of its token, which itself is not stored
 * @param settled the number of attempts before the last step was met
 * @param heard when {@code at} was received
 * @param farewell why it left; empty until then
 */
record SeatRecord(
        int seat,
        String name,
        String digest,
        At at,
        int settled,
        long heard,
        Hand hand,
        String farewell,
        @EmptyIfAbsent SeatHistory history,
        @EmptyIfAbsent List<StepResult> steps) {
    private static final int MAX_STEPS = 300;

    /** A raised hand, or {@link #DOWN}. */
    record Hand(long since, String question) {
        static final Hand DOWN = new Hand(0, "");

        boolean raised() {
            return since != 0;
        }
    }

    boolean hasLeft() {
        return !farewell.isEmpty();
    }

    int failedInARow() {
        return at.attempts() - settled;
    }

    SeatRecord named(String other) {
        return new SeatRecord(seat, other, digest, at, settled, heard, hand, farewell, history, steps);
    }

    SeatRecord with(At other, long now) {
        var results = StepResult.merge(steps, other.details().steps(), MAX_STEPS);
        return new SeatRecord(
                seat, name, digest, other, settledAt(other), now, hand, farewell, history.with(other), results);
    }

    private int settledAt(At next) {
        if (next.met()) {
            return next.attempts();
        }
        if (next.step() <= 1) {
            return 0;
        }
        boolean isSameStep = next.lesson().equals(at.lesson()) && next.step() == at.step();
        return isSameStep ? Math.min(settled, next.attempts()) : next.attempts();
    }

    SeatRecord with(Hand other) {
        return new SeatRecord(seat, name, digest, at, settled, heard, other, farewell, history, steps);
    }

    SeatRecord left(String why) {
        return new SeatRecord(seat, name, digest, at, settled, heard, Hand.DOWN, why, history, steps);
    }
}
