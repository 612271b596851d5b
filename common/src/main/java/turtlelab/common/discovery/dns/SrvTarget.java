package turtlelab.common.discovery.dns;

/**
 * The target of an SRV record.
 *
 * @param host without a trailing dot
 */
public record SrvTarget(int priority, int weight, int port, String host) {
    /** The host and port in URL syntax. */
    public String hostPort() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
