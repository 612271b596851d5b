package turtlelab.common.tls;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;

/** A view of a certificate's subject names and validity period. */
public record CertificateInfo(X509Certificate certificate) {
    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    /** The common name, or empty if there is none. Of several, the last is used, as in Go. */
    public String commonName() {
        try {
            var name = "";
            for (var part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                var common = part.toAttributes().get("CN");
                if (common != null && common.get() instanceof String text) {
                    name = text;
                }
            }
            return name;
        } catch (NamingException e) {
            throw new IllegalStateException("cannot parse a subject name that the JDK produced", e);
        }
    }

    public List<String> names() {
        return altNames(DNS_NAME);
    }

    /** Names and addresses. */
    public List<String> hosts() {
        return Stream.concat(names().stream(), altNames(ADDRESS).stream()).toList();
    }

    /** Whether it is valid for a host name or address; does no DNS lookup. */
    public boolean isValidFor(String host) {
        var address = address(host);
        if (address.isPresent()) {
            return altNames(ADDRESS).contains(address.get());
        }
        var name = host.replaceFirst("[.]$", "");
        var wildcard = name.replaceFirst("^[^.]+[.]", "*.");
        return names().stream().anyMatch(it -> it.equalsIgnoreCase(name) || it.equalsIgnoreCase(wildcard));
    }

    /** Names and addresses with their type, in openssl's notation. */
    public List<String> subjectAltNames() {
        return Stream.concat(
                        names().stream().map("DNS:"::concat),
                        altNames(ADDRESS).stream().map("IP:"::concat))
                .toList();
    }

    static String subjectAltNameFor(String host) {
        return address(host).map("IP:"::concat).orElse("DNS:" + host);
    }

    private static Optional<String> address(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host).getHostAddress());
        } catch (IllegalArgumentException _) { // a name
            return Optional.empty();
        }
    }

    @SuppressWarnings("JavaUtilDate") // the certificate API uses Date
    public Instant notAfter() {
        return certificate.getNotAfter().toInstant();
    }

    /** Go's error, with the fix, if the certificate is not valid at that time. */
    @SuppressWarnings("JavaUtilDate") // the certificate API uses Date
    public Optional<String> validityError(Instant now) {
        var begin = certificate.getNotBefore().toInstant();
        var prefix = "x509: certificate has expired or is not yet valid: current time is ";
        if (now.isAfter(notAfter())) {
            return Optional.of(prefix + "after " + notAfter() + "; renew it");
        }
        return now.isBefore(begin)
                ? Optional.of(prefix + "before " + begin + "; check the clocks of this machine and the issuer")
                : Optional.empty();
    }

    public boolean isSignedBy(X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private List<String> altNames(int kind) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(it -> it.getFirst().equals(kind))
                    .map(it -> String.valueOf(it.get(1)))
                    .toList();
        } catch (CertificateParsingException _) { // then it is valid for no host
            return List.of();
        }
    }
}
