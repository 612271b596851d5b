package turtlelab.common.discovery.dns;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A DNS resolver for SRV discovery. */
public interface Dns {
    /**
     * The SRV targets of a service, in response order.
     *
     * @param service such as {@code etcd-server}
     */
    List<SrvTarget> targets(String service, String domain) throws DnsLookupException;

    /** The negative caching TTL from the domain's SOA record; empty if there is none. */
    Optional<Duration> negativeTtl(String domain);

    /** The sorted addresses of a host; a literal address resolves to itself. */
    List<String> addresses(String host) throws DnsLookupException;
}
