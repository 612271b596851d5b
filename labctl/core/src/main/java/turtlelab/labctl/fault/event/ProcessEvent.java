package turtlelab.labctl.fault.event;

/**
 * A change of a node's process.
 *
 * @param notBefore the reading of the lab's {@code Clock} at which the earlier state was last seen
 */
public record ProcessEvent(Kind kind, Explanation explanation, long notBefore) {
    /** What has happened. */
    public enum Kind {
        /** The node did not run when the polling began. */
        FOUND_STOPPED,
        STARTED,
        EXITED,
        PAUSED,
        RESUMED
    }

    /** What accounts for an exit or a pause. */
    public enum Explanation {
        /** An injected fault, also a hidden one. */
        FAULT,
        /** Healing may have stopped the node in order to replace it. That excuses no crash. */
        HEALING,
        /** Nothing can be known, since its machine does not respond or labctl has not started it. */
        UNOBSERVABLE,
        NONE
    }
}
