package turtlelab.common.discovery.dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Lookup;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * An uncached resolver based on dnsjava, so changes are visible immediately. It queries the
 * system's resolver or a given server, optionally from a given source address.
 */
public final class DnsJavaResolver implements Dns {
    private static final int PORT = 53;

    private final @Nullable Resolver resolver;
    private final String serverSuffix;

    private DnsJavaResolver(@Nullable Resolver resolver, String serverSuffix) {
        this.resolver = resolver;
        this.serverSuffix = serverSuffix;
    }

    /** Uses the system's DNS configuration. */
    public static DnsJavaResolver system() {
        return new DnsJavaResolver(null, "");
    }

    /**
     * Uses one server.
     *
     * @param from the source address; empty for any
     * @param timeout for each attempt
     */
    public static DnsJavaResolver at(InetSocketAddress server, Optional<String> from, Duration timeout) {
        var resolver = new SimpleResolver(server);
        resolver.setTimeout(timeout);
        from.ifPresent(address -> resolver.setLocalAddress(new InetSocketAddress(address, 0)));
        return new DnsJavaResolver(resolver, " on " + server.getAddress().getHostAddress() + ":" + server.getPort());
    }

    /**
     * Reads {@code host:port} or {@code host}.
     *
     * @throws IllegalArgumentException when it is neither
     */
    public static InetSocketAddress server(String text) {
        var colon = text.lastIndexOf(':');
        boolean hasPort = colon > 0 && (text.indexOf(':') == colon || text.contains("]:"));
        var port = hasPort ? text.substring(colon + 1) : String.valueOf(PORT);
        var host = (hasPort ? text.substring(0, colon) : text).replaceAll("[\\[\\]]", "");
        if (host.isEmpty() || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException("\"" + text + "\" is not host:port");
        }
        var address = new InetSocketAddress(host, Integer.parseInt(port));
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("\"" + text + "\": no such host");
        }
        return address;
    }

    @Override
    public List<SrvTarget> targets(String service, String domain) throws DnsLookupException {
        var name = "_%s._tcp.%s".formatted(service, domain);
        return query(name, Type.SRV).stream()
                .map(SRVRecord.class::cast)
                .map(DnsJavaResolver::target)
                .toList();
    }

    private static SrvTarget target(SRVRecord record) {
        return new SrvTarget(
                record.getPriority(),
                record.getWeight(),
                record.getPort(),
                record.getTarget().toString(true));
    }

    @Override
    public List<String> addresses(String host) throws DnsLookupException {
        if (isAddress(host)) {
            return List.of(canonical(host));
        }
        if (resolver == null) {
            return systemAddresses(host);
        }
        try {
            return addresses(host, Type.A);
        } catch (DnsLookupException e) {
            if (!e.missing()) {
                throw e;
            }
            return addresses(host, Type.AAAA);
        }
    }

    private List<String> addresses(String host, int type) throws DnsLookupException {
        return query(host, type).stream()
                .map(it -> canonical(it.rdataToString()))
                .sorted()
                .toList();
    }

    /** An IPv6 address has many spellings, and addresses are compared as text. */
    static String canonical(String address) {
        try {
            return InetAddress.ofLiteral(address).getHostAddress();
        } catch (IllegalArgumentException _) { // not an address; connecting to it will report that
            return address;
        }
    }

    @Override
    public Optional<Duration> negativeTtl(String domain) {
        try {
            return query(domain, Type.SOA).stream()
                    .map(SOARecord.class::cast)
                    .map(soa -> Math.min(soa.getMinimum(), soa.getTTL())) // RFC 2308, 5
                    .map(Duration::ofSeconds)
                    .findFirst();
        } catch (DnsLookupException _) {
            return Optional.empty();
        }
    }

    /** The targets of all PTR records of an address; empty if the lookup fails. */
    List<String> names(InetAddress address) {
        try {
            return query(ReverseMap.fromAddress(address).toString(), Type.PTR).stream()
                    .map(it -> ((PTRRecord) it).getTarget().toString(true))
                    .toList();
        } catch (DnsLookupException _) {
            return List.of();
        }
    }

    private static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }

    /** Uses the system resolver, which also reads the hosts file. */
    private static List<String> systemAddresses(String host) throws DnsLookupException {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .sorted()
                    .toList();
        } catch (UnknownHostException _) {
            throw new DnsLookupException("lookup " + host + ": no such host", true);
        }
    }

    private List<Record> query(String name, int type) throws DnsLookupException {
        Lookup lookup;
        try {
            lookup = new Lookup(Name.fromString(name, Name.root), type);
        } catch (TextParseException e) {
            throw new DnsLookupException("lookup " + name + ": " + e.getMessage(), false);
        }
        lookup.setCache(null);
        lookup.setHostsFileParser(null);
        if (resolver != null) {
            lookup.setResolver(resolver);
        }
        var records = lookup.run();
        return switch (lookup.getResult()) {
            case Lookup.SUCCESSFUL -> List.of(records);
            case Lookup.HOST_NOT_FOUND, Lookup.TYPE_NOT_FOUND ->
                throw new DnsLookupException("lookup %s%s: no such host".formatted(name, serverSuffix), true);
            default ->
                throw new DnsLookupException(
                        "lookup %s%s: %s".formatted(name, serverSuffix, lookup.getErrorString()), false);
        };
    }
}
