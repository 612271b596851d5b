package turtlelab.labctl.fault.event;

import turtlelab.labctl.fault.model.Fault;

/** A change of a fault that is not hidden, whichever process made it. */
public record FaultEvent(Kind kind, Fault fault) {
    /** Each fault has one of the first two events, and then the other two in their order. */
    public enum Kind {
        /** It was listed before the polling began. */
        FOUND,
        INJECTED,
        /** It acts no longer, but its nodes may still be down. */
        ENDED,
        HEALED
    }
}
