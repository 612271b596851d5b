package turtlelab.common.base;

/**
 * The fixed part of an error of turtled by which labctl recognizes its kind. Older nodes log it too, so it must stay.
 */
public final class ExitMarker {
    /** Part of every error about a damaged or incomplete data directory, and of no other. */
    public static final String DAMAGED_DATA = "move its data directory away and add it again";

    private ExitMarker() {}
}
