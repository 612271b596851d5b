package turtlelab.node.tls;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.join.srv.ReverseLookup;
import turtlelab.join.tls.Holder;
import turtlelab.join.tls.Pem;
import turtlelab.join.tls.Trust;
import turtlelab.join.tls.UnusableFile;

/**
 * The requirements on a client certificate besides its CA's signature. An empty string disables a check.
 * @param revocations a CRL file, read at each handshake
 * @param commonName the required common name
 * @param host a host that it must be valid for
 * @param ofItsAddress if it names hosts, the client must connect from one of them
 */
public record Admittance(String revocations, String commonName, String host, boolean ofItsAddress)
        implements Trust.Objection {
    private static final String FAILED =
            "client certificate authentication failed; it must be for ";

    @Override
    public Optional<String> to(List<X509Certificate> chain) {
        var holder = new Holder(chain.getFirst());
        if (!commonName.isEmpty() && !holder.commonName().equals(commonName)) {
            return Optional.of(FAILED + "CN=" + commonName);
        }
        if (!host.isEmpty() && !holder.isFor(host)) {
            return Optional.of(FAILED + host);
        }
        try {
            return chain.stream()
                    .map(X509Certificate::getSerialNumber)
                    .filter(revoked()::contains)
                    .findFirst()
                    .map(
                            it ->
                                    "transport: certificate serial %x revoked; make a new one"
                                            .formatted(it));
        } catch (UnusableFile e) { // fail closed: the CRL might list this certificate
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    Set<BigInteger> revoked() {
        return revocations.isEmpty() ? Set.of() : Pem.revoked(Path.of(revocations));
    }

    /**
 * May block on DNS.
 */
    void checkCaller(Holder holder, InetAddress from) throws Trust.Refused {
        if (ofItsAddress && !holder.hosts().isEmpty() && !livesAt(holder, from)) {
            throw new Trust.Refused(
                    "tls: \"%s\" does not match any of %s; add it to the caller's certificate"
                            .formatted(from.getHostAddress(), holder.subjectAltNames()));
        }
    }

    private static boolean livesAt(Holder holder, InetAddress address) {
        return holder.isFor(address.getHostAddress())
                || holder.names().stream()
                        .anyMatch(it -> !it.startsWith("*.") && leadsTo(it, address))
                || matchesWildcard(holder, address);
    }

    /** The name must resolve back, because the owner of an address controls its PTR records. */
    private static boolean matchesWildcard(Holder holder, InetAddress address) {
        return holder.names().stream().anyMatch(it -> it.startsWith("*."))
                && ReverseLookup.anyNameMatches(
                        address, it -> holder.isFor(it) && leadsTo(it, address));
    }

    private static boolean leadsTo(String name, InetAddress address) {
        try {
            return List.of(InetAddress.getAllByName(name)).contains(address);
        } catch (UnknownHostException _) {
            return false;
        }
    }
}
