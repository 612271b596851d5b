package turtlelab.labctl.lab.preflight;

import java.util.List;
import java.util.Locale;

/**
 * The result of one check.
 *
 * @param fix the fix; empty if none is needed
 * @param cause the ID of a diagnosed cause; empty for other checks
 * @param node the node that this cause concerns; may be empty
 * @param details further lines, which may quote keys and values
 */
public record Diagnostic(Level level, String what, String fix, String cause, String node, List<String> details) {
    public Diagnostic(Level level, String what, String fix) {
        this(level, what, fix, "", "", List.of());
    }

    /** The severity. */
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

    /** A passed check. */
    public static Diagnostic ok(String what) {
        return new Diagnostic(Level.OK, what, "");
    }

    /** An informational note. */
    public static Diagnostic note(String what, String fix) {
        return new Diagnostic(Level.NOTE, what, fix);
    }

    /** A problem that keeps the lab from working. */
    public static Diagnostic problem(String what, String fix) {
        return new Diagnostic(Level.PROBLEM, what, fix);
    }

    public boolean isProblem() {
        return level == Level.PROBLEM;
    }

    /** A copy that may be shared with others. */
    public Diagnostic withoutDetails() {
        return new Diagnostic(level, what, fix, cause, node, List.of());
    }
}
