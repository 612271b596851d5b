package turtlelab.common.tls;

import static turtlelab.common.tls.CaTrustManager.RejectedException;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The checks that Go applies to every certificate of a path, including the root. PKIX treats a root
 * as a bare key, ignores extended key usage and permits SHA-1.
 */
final class ChainRules {
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
    private static final int KEY_CERT_SIGN = 5;
    private static final Pattern SECURE_ALGORITHM =
            Pattern.compile("SHA-?(256|384|512)with(RSA|ECDSA|RSASSA-PSS)|Ed25519");

    /** The side of the connection that presents the path. */
    enum Role {
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2"),
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1");

        private final String usage;
        private final String oid;

        Role(String usage, String oid) {
            this.usage = usage;
            this.oid = oid;
        }
    }

    private ChainRules() {}

    /** Checks a path that begins with the leaf and ends with the root. */
    static void check(List<X509Certificate> path, Role role, Predicate<String> allowsAlgorithm)
            throws GeneralSecurityException {
        for (var certificate : path) {
            checkDates(certificate);
            checkUsage(certificate, role);
            if (certificate.hasUnsupportedCriticalExtension() || NameConstraintCheck.isUnsupported(certificate)) {
                throw refused(certificate, "x509: unhandled critical extension");
            }
        }
        for (int i = 1; i < path.size(); i++) {
            checkAlgorithm(path.get(i - 1), allowsAlgorithm);
            boolean isRootWithoutExtensions =
                    i == path.size() - 1 && path.get(i).getVersion() < 3;
            if (!isRootWithoutExtensions) {
                checkIssuer(path.get(i), i - 1);
            }
            var issuer = path.get(i);
            if (!path.subList(0, i).stream().allMatch(it -> NameConstraintCheck.permits(issuer, it))) {
                throw refused(
                        path.get(i),
                        "x509: a root or intermediate certificate is not authorized to sign for this name;"
                                + " its nameConstraints must permit every subjectAltName");
            }
        }
    }

    private static void checkDates(X509Certificate certificate) throws RejectedException {
        var defect = new CertificateInfo(certificate).validityError(Instant.now());
        if (defect.isPresent()) {
            throw refused(certificate, defect.get());
        }
    }

    private static void checkUsage(X509Certificate certificate, Role role) throws CertificateException {
        if (certificate.getExtensionValue(EXTENDED_KEY_USAGE) == null) {
            return;
        }
        var usages = certificate.getExtendedKeyUsage();
        if (usages == null || !(usages.contains(role.oid) || usages.contains(ANY_USAGE))) {
            throw refused(
                    certificate,
                    "x509: certificate specifies an incompatible key usage; its extendedKeyUsage needs " + role.usage);
        }
    }

    private static void checkAlgorithm(X509Certificate certificate, Predicate<String> isAllowed)
            throws GeneralSecurityException {
        var algorithm = algorithmWithDigest(certificate);
        if (!SECURE_ALGORITHM.matcher(algorithm).matches()) {
            throw refused(certificate, "x509: unsupported or insecure algorithm " + algorithm + "; sign with SHA-256");
        }
        if (!isAllowed.test(certificate.getSigAlgName())) {
            throw refused(certificate, "x509: Java's TLS settings disable " + algorithm);
        }
    }

    private static String algorithmWithDigest(X509Certificate certificate) throws GeneralSecurityException {
        var name = certificate.getSigAlgName();
        if (!name.equals("RSASSA-PSS")) {
            return name;
        }
        try {
            var parameters = AlgorithmParameters.getInstance(name);
            parameters.init(certificate.getSigAlgParams());
            return parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm() + "with" + name;
        } catch (IOException e) {
            throw new CertificateException("malformed PSS parameters", e);
        }
    }

    private static void checkIssuer(X509Certificate issuer, int intermediatesBelow) throws RejectedException {
        var usage = issuer.getKeyUsage();
        if (issuer.getBasicConstraints() < 0 || (usage != null && !usage[KEY_CERT_SIGN])) {
            throw refused(
                    issuer,
                    "x509: certificate is not authorized to sign other certificates;"
                            + " an issuer needs CA:TRUE and keyCertSign");
        }
        if (intermediatesBelow > issuer.getBasicConstraints()) {
            throw refused(issuer, "x509: too many intermediates for path length constraint");
        }
    }

    private static RejectedException refused(X509Certificate certificate, String defect) {
        return new RejectedException(defect + " (" + certificate.getSubjectX500Principal() + ")");
    }
}
