package turtlelab.common.tls;

import java.net.URI;
import java.util.Locale;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * The comparison of an alternative name with a name constraint of its type, by etcd's rules. They
 * differ from RFC 5280's: a domain includes its subdomains also in e-mail addresses and URIs. A
 * malformed name throws {@link IllegalArgumentException}.
 */
final class NameMatcher {
    private NameMatcher() {}

    /** Whether everything that the name stands for is within the constraint. */
    static boolean isWithin(GeneralName name, GeneralName constraint) {
        return switch (name.getTagNo()) {
            case GeneralName.iPAddress -> isInNetwork(octets(name), octets(constraint));
            case GeneralName.rfc822Name -> isMailboxWithin(text(name), text(constraint));
            case GeneralName.uniformResourceIdentifier -> isInDomain(hostOf(text(name)), text(constraint));
            default -> isInDomain(text(name), text(constraint));
        };
    }

    /** Whether anything that the name stands for is within the constraint, also by a wildcard. */
    static boolean overlaps(GeneralName name, GeneralName constraint) {
        if (isWithin(name, constraint)) {
            return true;
        }
        return name.getTagNo() == GeneralName.dNSName
                && text(name).startsWith("*.")
                && parentOf(text(name)).equalsIgnoreCase(parentOf(text(constraint)));
    }

    /** A constraint with a leading dot covers only subdomains; an empty one covers everything. */
    private static boolean isInDomain(String host, String constraint) {
        var name = host.toLowerCase(Locale.ROOT);
        var domain = constraint.toLowerCase(Locale.ROOT);
        if (name.endsWith(".")) {
            throw new IllegalArgumentException("an absolute domain name");
        }
        return domain.isEmpty()
                || (domain.startsWith(".")
                        ? name.endsWith(domain)
                        : name.equals(domain) || name.endsWith("." + domain));
    }

    private static boolean isMailboxWithin(String mailbox, String constraint) {
        int at = mailbox.lastIndexOf('@');
        if (at <= 0) {
            throw new IllegalArgumentException("not an e-mail address");
        }
        return constraint.contains("@")
                ? mailbox.equalsIgnoreCase(constraint) && mailbox.regionMatches(0, constraint, 0, at)
                : isInDomain(mailbox.substring(at + 1), constraint);
    }

    /** The network is an address followed by its mask. */
    private static boolean isInNetwork(byte[] address, byte[] network) {
        return network.length == 2 * address.length
                && IntStream.range(0, address.length)
                        .allMatch(i -> ((address[i] ^ network[i]) & network[address.length + i]) == 0);
    }

    private static String hostOf(String uri) {
        var host = URI.create(uri).getHost();
        if (host == null || host.startsWith("[") || host.matches("[0-9.]+")) {
            throw new IllegalArgumentException("a URI without a domain name");
        }
        return host;
    }

    private static String parentOf(String domain) {
        return domain.substring(domain.indexOf('.') + 1);
    }

    private static String text(GeneralName name) {
        return ASN1IA5String.getInstance(name.getName()).getString();
    }

    private static byte[] octets(GeneralName name) {
        return ASN1OctetString.getInstance(name.getName()).getOctets();
    }
}
