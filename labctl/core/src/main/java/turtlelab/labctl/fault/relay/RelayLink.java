package turtlelab.labctl.fault.relay;

/** A directed link between two nodes, or between a node and all {@link #CLIENTS}. */
public record RelayLink(String from, String to) {

    /** No node has such a name. */
    public static final String CLIENTS = "(clients)";

    public RelayLink reversed() {
        return new RelayLink(to, from);
    }

    public boolean touches(String node) {
        return from.equals(node) || to.equals(node);
    }
}
