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
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;

/** A check of a CA's name constraints. As in Go, they apply to the leaf's alternative names. */
final class NameConstraintCheck {
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String SUBJECT_ALT_NAME = "2.5.29.17";
    private static final Set<Integer> SUPPORTED_TYPES =
            Set.of(
                    GeneralName.dNSName,
                    GeneralName.iPAddress,
                    GeneralName.rfc822Name,
                    GeneralName.uniformResourceIdentifier);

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
    static boolean permits(X509Certificate ca, X509Certificate leaf) {
        var constraints = ca.getExtensionValue(NAME_CONSTRAINTS);
        var names = leaf.getExtensionValue(SUBJECT_ALT_NAME);
        if (constraints == null || names == null) {
            return true;
        }
        try {
            var validator = validator(NameConstraints.getInstance(content(constraints)));
            for (var name : GeneralNames.getInstance(content(names)).getNames()) {
                validator.checkPermitted(name);
                validator.checkExcluded(name);
            }
            return true;
        } catch (NameConstraintValidatorException
                | IllegalArgumentException
                | IllegalStateException _) {
            return false;
        }
    }

    private static PKIXNameConstraintValidator validator(NameConstraints constraints) {
        var validator = new PKIXNameConstraintValidator();
        if (constraints.getPermittedSubtrees() != null) {
            validator.intersectPermittedSubtree(constraints.getPermittedSubtrees());
        }
        if (constraints.getExcludedSubtrees() != null) {
            List.of(constraints.getExcludedSubtrees()).forEach(validator::addExcludedSubtree);
        }
        return validator;
    }

    private static byte[] content(byte[] extension) {
        return ASN1OctetString.getInstance(extension).getOctets();
    }
}
