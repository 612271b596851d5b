package turtlelab.labctl.lab.room;

import java.util.Locale;

/**
 * The result of one check.
 * @param cure the fix; empty if none is needed
 */
public record Finding(Level level, String what, String cure) {

    /**
 * The severity.
 */
    public enum Level {
        OK,
        /** Worth knowing; the lab works. */
        NOTE,
        /** The lab will not work. */
        PROBLEM;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
 * A passed check.
 */
    public static Finding ok(String what) {
        return new Finding(Level.OK, what, "");
    }

    /**
 * An informational note.
 */
    public static Finding note(String what, String cure) {
        return new Finding(Level.NOTE, what, cure);
    }

    /**
 * A problem that keeps the lab from working.
 */
    public static Finding problem(String what, String cure) {
        return new Finding(Level.PROBLEM, what, cure);
    }

    public boolean isProblem() {
        return level == Level.PROBLEM;
    }
}
