package turtlelab.labctl.fault.traffic;

import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The faults of one named client that act on its decoded traffic.
 *
 * @param silencing the ID of the fault that silences the connections from before it; 0 for none
 * @param losing the ID of the fault that loses a response; 0 for none
 * @param writtenPrefix the keys whose write loses that response; empty for any
 * @param withholdsEvents whether a connection delivers nothing more from its first watch event on
 */
public record ClientFaults(int silencing, int losing, String writtenPrefix, boolean withholdsEvents) {
    public static final ClientFaults NONE = new ClientFaults(0, 0, "", false);

    boolean losesResponseOf(TrafficEvent event) {
        return event.kind() == Kind.WRITE
                && !event.has(Flag.NO_EFFECT)
                && (writtenPrefix.isEmpty() || event.keys().stream().anyMatch(it -> it.overlaps(writtenPrefix)));
    }
}
