package turtlelab.join.srv;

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
 * An uncached resolver based on dnsjava, so changes are visible immediately. It queries the system's resolver or a given server, optionally from a given source address.
 */
public final class DnsJava implements Dns {
    private static final int PORT = 53;

    private final @Nullable Resolver resolver;
    private final String where;

    private DnsJava(@Nullable Resolver resolver, String where) {
        this.resolver = resolver;
        this.where = where;
    }

    /**
 * Uses the system's DNS configuration.
 */
    public static DnsJava ofThisMachine() {
        return new DnsJava(null, "");
    }

    /**
 * Uses one server.
 * @param from the source address; empty for any
 * @param limit for each attempt
 */
    public static DnsJava at(InetSocketAddress server, Optional<String> from, Duration limit) {
        var resolver = new SimpleResolver(server);
        resolver.setTimeout(limit);
        from.ifPresent(address -> resolver.setLocalAddress(new InetSocketAddress(address, 0)));
        return new DnsJava(
                resolver, " on " + server.getAddress().getHostAddress() + ":" + server.getPort());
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
    public List<SrvTarget> targets(String service, String domain) throws DnsFailure {
        var name = "_%s._tcp.%s".formatted(service, domain);
        return look(name, Type.SRV).stream()
                .map(SRVRecord.class::cast)
                .map(DnsJava::target)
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
    public List<String> addresses(String host) throws DnsFailure {
        if (isAddress(host)) {
            return List.of(writtenOut(host));
        }
        if (resolver == null) {
            return systemAddresses(host);
        }
        try {
            return addresses(host, Type.A);
        } catch (DnsFailure e) {
            if (!e.missing()) {
                throw e;
            }
            return addresses(host, Type.AAAA);
        }
    }

    private List<String> addresses(String host, int type) throws DnsFailure {
        return look(host, type).stream()
                .map(it -> writtenOut(it.rdataToString()))
                .sorted()
                .toList();
    }

    /** An IPv6 address has many spellings, and addresses are compared as text. */
    static String writtenOut(String address) {
        try {
            return InetAddress.ofLiteral(address).getHostAddress();
        } catch (IllegalArgumentException _) { // not an address; connecting to it will report that
            return address;
        }
    }

    @Override
    public Optional<Duration> missRemembered(String domain) {
        try {
            return look(domain, Type.SOA).stream()
                    .map(SOARecord.class::cast)
                    .map(start -> Math.min(start.getMinimum(), start.getTTL())) // RFC 2308, 5
                    .map(Duration::ofSeconds)
                    .findFirst();
        } catch (DnsFailure _) {
            return Optional.empty();
        }
    }

    /** The targets of all PTR records of an address; empty if the lookup fails. */
    List<String> names(InetAddress address) {
        try {
            return look(ReverseMap.fromAddress(address).toString(), Type.PTR).stream()
                    .map(it -> ((PTRRecord) it).getTarget().toString(true))
                    .toList();
        } catch (DnsFailure _) {
            return List.of();
        }
    }

    private static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }

    /**
 * Uses the system resolver, which also reads the hosts file.
 */
    private static List<String> systemAddresses(String host) throws DnsFailure {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .sorted()
                    .toList();
        } catch (UnknownHostException _) {
            throw new DnsFailure("lookup " + host + ": no such host", true);
        }
    }

    private List<Record> look(String name, int type) throws DnsFailure {
        Lookup lookup;
        try {
            lookup = new Lookup(Name.fromString(name, Name.root), type);
        } catch (TextParseException e) {
            throw new DnsFailure("lookup " + name + ": " + e.getMessage(), false);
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
                    throw new DnsFailure("lookup %s%s: no such host".formatted(name, where), true);
            default ->
                    throw new DnsFailure(
                            "lookup %s%s: %s".formatted(name, where, lookup.getErrorString()),
                            false);
        };
    }
}
