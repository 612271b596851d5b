package turtlelab.classroom.room.roll;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import turtlelab.classroom.room.message.Words;

/**
 * One seat as the teacher sees it. Its texts are safe to print.
 *
 * @param steps of the lesson; 0 where the teacher does not have it
 * @param seconds since the last step was met
 * @param remark why it is stuck, since when it is away, or why it has left
 * @param handSeconds how long the hand has been up
 */
public record Row(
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
        String version) {

    /**
 * Raised hands in order, then stuck seats, longest first; the rest by seat number.
 */
    static final Comparator<Row> BY_NEED =
            Comparator.comparing((Row it) -> !it.hand)
                    .thenComparingLong(it -> -it.handSeconds)
                    .thenComparing(Row::state)
                    .thenComparingLong(it -> it.state == State.STUCK ? -it.seconds : 0)
                    .thenComparingInt(Row::seat);

    /**
 * Four missed heartbeats.
 */
    private static final Duration AWAY = Duration.ofSeconds(20);

    private static final int FAILED_CHECKS = 3;

    /**
 * The state of a seat, most urgent first.
 */
    public enum State {
        STUCK,
        WORKING,
        DONE,
        /**
 * No lesson has been started.
 */
        IDLE,
        AWAY,
        LEFT;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Verdict(State state, String remark) {}

    static Row of(Entry entry, Plan plan, long now) {
        var at = entry.at();
        var silence = Duration.ofMillis(Math.max(0, now - entry.heard()));
        var verdict = verdict(entry, plan, silence);
        var hand = entry.hand();
        return new Row(
                entry.seat(),
                Words.visible(entry.name()),
                verdict.state(),
                Words.visible(verdict.remark()),
                Words.visible(at.lesson()),
                at.step(),
                plan.steps(),
                at.seconds(),
                at.attempts(),
                at.hints(),
                hand.raised(),
                hand.raised() ? Math.max(0, now - hand.since()) / 1000 : 0,
                Words.visible(hand.question()),
                Words.visible(at.version()));
    }

    private static Verdict verdict(Entry entry, Plan plan, Duration silence) {
        if (entry.hasLeft()) {
            return new Verdict(State.LEFT, entry.farewell());
        }
        if (silence.compareTo(AWAY) > 0) {
            return new Verdict(State.AWAY, "no contact for " + length(silence.toSeconds()));
        }
        return atWork(entry, plan);
    }

    private static Verdict atWork(Entry entry, Plan plan) {
        var at = entry.at();
        if (at.lesson().isEmpty()) {
            return new Verdict(State.IDLE, "");
        }
        if (at.met() && at.step() >= plan.steps()) {
            return new Verdict(State.DONE, "");
        }
        if (entry.failedInARow() >= FAILED_CHECKS) {
            return new Verdict(State.STUCK, entry.failedInARow() + " failed checks in a row");
        }
        return at.seconds() >= 2L * 60 * plan.minutes()
                ? new Verdict(State.STUCK, "the lesson should take " + plan.minutes() + " min")
                : new Verdict(State.WORKING, "");
    }

    /**
 * Formats a duration: {@code 40 s}, {@code 12 min}.
 */
    public static String length(long seconds) {
        return seconds < 60 ? seconds + " s" : seconds / 60 + " min";
    }
}
