package turtlelab.common.base;

/**
 * The fixed part of an error of turtled by which labctl recognizes its kind. Older nodes log it too, so it must stay.
 */
public final class ExitMarker {
    /** Part of the errors about a damaged or incomplete WAL, state file or identity file, and of no other. */
    public static final String DAMAGED_DATA = "move its data directory away and add it again";

    /** Part of the error about a data directory that has a WAL, but no identity file. */
    public static final String MISSING_IDENTITY = "holds a log, but not the identity of its member";

    private ExitMarker() {}
}
