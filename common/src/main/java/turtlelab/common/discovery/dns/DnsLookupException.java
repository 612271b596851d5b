package turtlelab.common.discovery.dns;

/** Thrown when a lookup returns no records. The message has Go's format, as in etcd. */
public final class DnsLookupException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean missing;

    public DnsLookupException(String message, boolean missing) {
        super(message);
        this.missing = missing;
    }

    /** Whether the server reported that the record does not exist, as opposed to failing. */
    public boolean missing() {
        return missing;
    }
}
