package turtlelab.labctl.dns;

import java.util.List;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.Ports;

/**
 * A factory for the three DNS records of a node: its address, its peer SRV and its client SRV.
 *
 * @param services the SRV service names
 * @param ttlSeconds the TTL of the records
 */
public record NodeRecords(String domain, Services services, Ports ports, long ttlSeconds) {
    /** The SRV services used for discovery. */
    public static final String SERVER = "_etcd-server._tcp";

    public static final String CLIENT = "_etcd-client._tcp";

    /** Uses the default service names: no TLS and no suffix. */
    public NodeRecords(String domain, Ports ports, long ttlSeconds) {
        this(domain, Services.PLAIN, ports, ttlSeconds);
    }

    /**
     * The SRV service names that etcd looks up.
     *
     * @param suffix {@code --discovery-srv-name}, which distinguishes clusters in one domain; may
     *     be empty
     * @param secure whether the resulting URLs are {@code https}
     */
    public record Services(String suffix, boolean secure) {
        public static final Services PLAIN = new Services("", false);

        String server() {
            return named(SERVER);
        }

        String client() {
            return named(CLIENT);
        }

        private String named(String service) {
            var more = (secure ? "-ssl" : "") + (suffix.isEmpty() ? "" : "-" + suffix);
            return service.replace("._tcp", more + "._tcp");
        }
    }

    /** The records of this node, address first so that no SRV record is published without one. */
    public List<Record> of(String node, String address) {
        return List.of(
                address(node, address),
                service(services.server(), node, ports.peer()),
                service(services.client(), node, ports.client()));
    }

    private Record address(String node, String address) {
        try {
            var parsed = java.net.InetAddress.ofLiteral(address);
            return parsed instanceof java.net.Inet6Address
                    ? new AAAARecord(host(node), DClass.IN, ttlSeconds, parsed)
                    : new ARecord(host(node), DClass.IN, ttlSeconds, parsed);
        } catch (IllegalArgumentException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, "'%s' is not an IP address".formatted(address), e);
        }
    }

    private Record service(String service, String node, int port) {
        return new SRVRecord(name(service + "." + domain), DClass.IN, ttlSeconds, 0, 0, port, host(node));
    }

    /** The node's fully qualified name. */
    public Name host(String node) {
        return name(node + "." + domain);
    }

    /** Parses an absolute DNS name. */
    public static Name name(String text) {
        try {
            return Name.fromString(text, Name.root);
        } catch (TextParseException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    "'%s' is not a valid DNS name: %s".formatted(text, e.getMessage()),
                    e);
        }
    }
}
