package turtlelab.labctl.render;

import turtlelab.drivers.exec.LabException;

/** The exit codes of labctl, and the only mapping of failures to them. */
public final class ExitCodes {

    public static final int OK = 0;

    /** Wrong flag, file or name. */
    public static final int USAGE = 1;

    /** A guard refused. */
    public static final int REFUSED = 2;

    /** The cluster has reached its maximum size. */
    public static final int FULL = 3;

    /** A node or a command failed. */
    public static final int UNAVAILABLE = 4;

    /** The cluster is not healthy. */
    public static final int UNHEALTHY = 5;

    /** A concurrent operation won a race: try again. */
    public static final int RACE = 6;

    /** A check found a problem. */
    public static final int CHECK_FAILED = 7;

    /** A check was inconclusive. */
    public static final int INCONCLUSIVE = 8;

    /** Interrupted by Ctrl-C, by the shell convention. */
    public static final int INTERRUPTED = 130;

    private ExitCodes() {}

    /** The exit code for a run that ended with this failure. */
    public static int of(Exception failure) {
        return switch (failure) {
            case LabException lab -> of(lab.kind());
            case InterruptedException _ -> INTERRUPTED;
            default -> UNAVAILABLE;
        };
    }

    private static int of(LabException.Kind kind) {
        return switch (kind) {
            case CONFIGURATION -> USAGE;
            case REFUSED -> REFUSED;
            case UNAVAILABLE -> UNAVAILABLE;
            case FULL -> FULL;
            case UNHEALTHY -> UNHEALTHY;
            case RACE -> RACE;
        };
    }
}
