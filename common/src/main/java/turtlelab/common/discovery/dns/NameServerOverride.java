package turtlelab.common.discovery.dns;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A resolver provider that sends all of a process's lookups to a configured name server, and falls
 * back to the system resolver. Without a server it only uses the system resolver, which also keeps
 * dnsjava from taking over when its jar is found first.
 */
public final class NameServerOverride extends InetAddressResolverProvider {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static volatile Optional<DnsJavaResolver> server = Optional.empty();

    /** Makes this process query {@code host:port} first. */
    public static void use(String hostPort) {
        server = Optional.of(DnsJavaResolver.at(DnsJavaResolver.server(hostPort), Optional.empty(), TIMEOUT));
    }

    /**
     * Disables the JVM's DNS cache, to match Go: Java would cache an address for 30 s and a miss
     * for 10. Takes effect only before the first lookup.
     */
    public static void disableCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /** The resolver that this process uses. */
    public static DnsJavaResolver dns() {
        return server.orElseGet(DnsJavaResolver::system);
    }

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new FallbackResolver(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "turtlelab";
    }

    private record FallbackResolver(InetAddressResolver system) implements InetAddressResolver {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            var own = server.map(dns -> addresses(dns, host)).orElse(List.of());
            return own.isEmpty() ? system.lookupByName(host, policy) : own.stream();
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return system.lookupByAddress(address);
        }

        private static List<InetAddress> addresses(DnsJavaResolver dns, String host) {
            try {
                return dns.addresses(host).stream().map(InetAddress::ofLiteral).toList();
            } catch (DnsLookupException _) {
                return List.of();
            }
        }
    }
}
