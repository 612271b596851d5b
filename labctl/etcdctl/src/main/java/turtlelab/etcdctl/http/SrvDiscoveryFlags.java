package turtlelab.etcdctl.http;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.discovery.dns.NameServerOverride;
import turtlelab.common.discovery.dns.SrvEndpoints;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.flag.ParsedFlags;

/** The {@code --discovery-srv} flags, and the lookup of endpoints in SRV records. */
public final class SrvDiscoveryFlags {
    /** The flag that names the domain. */
    public static final String DOMAIN = "discovery-srv";

    /** The flag that names one cluster of several in the domain. */
    public static final String NAME = "discovery-srv-name";

    /** The flag that, when off, leaves {@code http} endpoints out. */
    public static final String INSECURE = "insecure-discovery";

    private SrvDiscoveryFlags() {}

    /** Returns the {@link #DOMAIN} flag with an API's shorthand. */
    public static FlagSpec domain(char letter) {
        return FlagSpec.text(DOMAIN, "domain with SRV records of clients").or(letter);
    }

    /** Returns the {@link #INSECURE} flag. */
    public static FlagSpec insecure() {
        return FlagSpec.onOff(INSECURE, "take http from SRV records (true)");
    }

    /**
     * The endpoints, best first; empty without the flag.
     *
     * @throws CtlException when DNS has none
     */
    public static Optional<List<String>> endpoints(ParsedFlags flags) {
        var domain = flags.text(DOMAIN, "");
        if (domain.isEmpty()) {
            return Optional.empty();
        }
        try {
            var srv = new SrvEndpoints(NameServerOverride.dns(), RandomGenerator.getDefault());
            var all = srv.find(domain, flags.text(NAME, ""), flags.isOn(INSECURE, true));
            var plain = all.stream().filter(url -> url.startsWith("http://")).toList();
            return Optional.of(plain.isEmpty() || flags.has("cacert") || flags.has("ca-file") ? all : plain);
        } catch (DnsLookupException e) {
            throw new CtlException(1, "Error: " + e.getMessage());
        }
    }
}
