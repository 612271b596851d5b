package turtlelab.common.tls;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.jspecify.annotations.Nullable;

/**
 * A check of a CA's name constraints. As in Go, they apply to the alternative names of every
 * certificate below it, and to no subject.
 */
final class NameConstraintCheck {
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String SUBJECT_ALT_NAME = "2.5.29.17";
    private static final Set<Integer> SUPPORTED_TYPES = Set.of(
            GeneralName.dNSName, GeneralName.iPAddress, GeneralName.rfc822Name, GeneralName.uniformResourceIdentifier);

    private NameConstraintCheck() {}

    /**
     * Whether a critical constraint is malformed or restricts another type, such as the subject.
     */
    static boolean isUnsupported(X509Certificate ca) {
        var extension = ca.getExtensionValue(NAME_CONSTRAINTS);
        if (extension == null || !ca.getCriticalExtensionOIDs().contains(NAME_CONSTRAINTS)) {
            return false;
        }
        try {
            var constraints = NameConstraints.getInstance(content(extension));
            return Stream.of(constraints.getPermittedSubtrees(), constraints.getExcludedSubtrees())
                    .filter(Objects::nonNull)
                    .flatMap(Arrays::stream)
                    .anyMatch(it -> !SUPPORTED_TYPES.contains(it.getBase().getTagNo()));
        } catch (IllegalArgumentException | IllegalStateException _) {
            return true;
        }
    }

    /** False also if either extension is malformed. */
    static boolean permits(X509Certificate ca, X509Certificate issued) {
        var constraints = ca.getExtensionValue(NAME_CONSTRAINTS);
        var names = issued.getExtensionValue(SUBJECT_ALT_NAME);
        if (constraints == null || names == null) {
            return true;
        }
        try {
            var subtrees = NameConstraints.getInstance(content(constraints));
            return Stream.of(GeneralNames.getInstance(content(names)).getNames())
                    .filter(it -> SUPPORTED_TYPES.contains(it.getTagNo()))
                    .allMatch(it -> permits(subtrees, it));
        } catch (IllegalArgumentException | IllegalStateException _) {
            return false;
        }
    }

    private static boolean permits(NameConstraints constraints, GeneralName name) {
        var permitted = basesOf(constraints.getPermittedSubtrees(), name.getTagNo());
        return (permitted.isEmpty() || permitted.stream().anyMatch(it -> NameMatcher.isWithin(name, it)))
                && basesOf(constraints.getExcludedSubtrees(), name.getTagNo()).stream()
                        .noneMatch(it -> NameMatcher.overlaps(name, it));
    }

    private static List<GeneralName> basesOf(GeneralSubtree @Nullable [] subtrees, int type) {
        return subtrees == null
                ? List.of()
                : Stream.of(subtrees)
                        .map(GeneralSubtree::getBase)
                        .filter(it -> it.getTagNo() == type)
                        .toList();
    }

    private static byte[] content(byte[] extension) {
        return ASN1OctetString.getInstance(extension).getOctets();
    }
}
