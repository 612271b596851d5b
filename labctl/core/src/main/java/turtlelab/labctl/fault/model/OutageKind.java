package turtlelab.labctl.fault.model;

/** The outages of a named client. Code that treats them differently switches over all, so a new one is not missed. */
public enum OutageKind {
    EXPIRE_LEASES,
    BREAK_WATCHES,
    BREAK_WATCHES_TWICE,
    COMPACT_WATCHES,
    ISOLATE_MEMBER,
    SILENCE,
    LOSE_RESPONSE,
    INVALIDATE_TOKEN;

    /** Whether its end resets the client's connections, so that the events which it has held back are lost. */
    public boolean breaksWatches() {
        return switch (this) {
            case BREAK_WATCHES, BREAK_WATCHES_TWICE, COMPACT_WATCHES -> true;
            case EXPIRE_LEASES, ISOLATE_MEMBER, SILENCE, LOSE_RESPONSE, INVALIDATE_TOKEN -> false;
        };
    }
}
