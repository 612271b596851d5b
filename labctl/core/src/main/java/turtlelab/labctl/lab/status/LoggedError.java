package turtlelab.labctl.lab.status;

/**
 * An error that a node has logged during its last run, without ending for it.
 *
 * @param count how often the part of the log that was read has it, apart from its numbers
 * @param isRecent whether it is among the last lines
 */
public record LoggedError(ExitError.Kind kind, String message, int count, boolean isRecent) {
    /** A clause about the node. */
    public String describe() {
        return "its log has%s: %s".formatted(count == 1 ? "" : " %d times".formatted(count), message);
    }
}
