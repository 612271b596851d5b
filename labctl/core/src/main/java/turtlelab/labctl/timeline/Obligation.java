package turtlelab.labctl.timeline;

import java.util.List;
import turtlelab.labctl.fault.model.OutageKind;

/** What a client of etcd must do after an outage, as far as its traffic can show it. */
public enum Obligation {
    /** Receive or read again every change of the keys that it watches. */
    GET_EVERY_CHANGE,
    /** Have the keys again that it kept alive by a lease. */
    RESTORE_LEASED_KEYS,
    /** Not apply a change twice after a lost response. */
    WRITE_ONCE,
    /** Be served current values for the keys that it reads repeatedly. */
    READ_CURRENT_VALUES,
    /** Be served after its token has become invalid. */
    LOG_IN_AGAIN;

    /** The outages that test it. */
    public List<OutageKind> outages() {
        return switch (this) {
            case GET_EVERY_CHANGE ->
                List.of(
                        OutageKind.BREAK_WATCHES,
                        OutageKind.BREAK_WATCHES_TWICE,
                        OutageKind.COMPACT_WATCHES,
                        OutageKind.ISOLATE_MEMBER,
                        OutageKind.SILENCE);
            case RESTORE_LEASED_KEYS -> List.of(OutageKind.EXPIRE_LEASES);
            case WRITE_ONCE -> List.of(OutageKind.LOSE_RESPONSE);
            case READ_CURRENT_VALUES -> List.of(OutageKind.ISOLATE_MEMBER, OutageKind.SILENCE);
            case LOG_IN_AGAIN -> List.of(OutageKind.INVALIDATE_TOKEN);
        };
    }
}
