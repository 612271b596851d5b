package turtlelab.node.tls;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.common.discovery.dns.ReverseLookup;
import turtlelab.common.tls.CaTrustManager;
import turtlelab.common.tls.CertificateInfo;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.TlsFileException;

/**
 * The requirements on a client certificate besides its CA's signature. An empty string disables a
 * check.
 *
 * @param crlFile a CRL file, read at each handshake
 * @param commonName the required common name
 * @param host a host that it must be valid for
 * @param verifiesSan if it names hosts, the client must connect from one of them
 */
public record ClientCertPolicy(String crlFile, String commonName, String host, boolean verifiesSan)
        implements CaTrustManager.ChainPolicy {
    private static final String FAILED = "client certificate authentication failed; it must be for ";

    @Override
    public Optional<String> check(List<X509Certificate> chain) {
        var certificate = new CertificateInfo(chain.getFirst());
        if (!commonName.isEmpty() && !matchesAny(commonName, certificate.commonName()::equals)) {
            return Optional.of(FAILED + "CN=" + commonName);
        }
        if (!host.isEmpty() && !matchesAny(host, certificate::isValidFor)) {
            return Optional.of(FAILED + host);
        }
        try {
            return chain.stream()
                    .map(X509Certificate::getSerialNumber)
                    .filter(revoked()::contains)
                    .findFirst()
                    .map(it -> "transport: certificate serial %x revoked; make a new one".formatted(it));
        } catch (TlsFileException e) { // fail closed: the CRL might list this certificate
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** A list separated by commas, as since etcd 3.5.15, or one name that has a comma. */
    private static boolean matchesAny(String names, Predicate<String> matches) {
        return matches.test(names)
                || Stream.of(names.split(",", -1)).filter(it -> !it.isEmpty()).anyMatch(matches);
    }

    Set<BigInteger> revoked() {
        return crlFile.isEmpty() ? Set.of() : Pem.revoked(Path.of(crlFile));
    }

    /** May block on DNS. */
    void checkAddress(CertificateInfo certificate, InetAddress from) throws CaTrustManager.RejectedException {
        if (verifiesSan && !certificate.hosts().isEmpty() && !matchesAddress(certificate, from)) {
            throw new CaTrustManager.RejectedException(
                    "tls: \"%s\" does not match any of %s; add it to the caller's certificate"
                            .formatted(from.getHostAddress(), certificate.subjectAltNames()));
        }
    }

    private static boolean matchesAddress(CertificateInfo certificate, InetAddress address) {
        return certificate.isValidFor(address.getHostAddress())
                || certificate.names().stream().anyMatch(it -> !it.startsWith("*.") && resolvesTo(it, address))
                || matchesWildcard(certificate, address);
    }

    /** The name must resolve back, because the owner of an address controls its PTR records. */
    private static boolean matchesWildcard(CertificateInfo certificate, InetAddress address) {
        return certificate.names().stream().anyMatch(it -> it.startsWith("*."))
                && ReverseLookup.anyNameMatches(address, it -> certificate.isValidFor(it) && resolvesTo(it, address));
    }

    private static boolean resolvesTo(String name, InetAddress address) {
        try {
            return List.of(InetAddress.getAllByName(name)).contains(address);
        } catch (UnknownHostException _) {
            return false;
        }
    }
}
