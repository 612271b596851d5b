package turtlelab.common.tls;

import static turtlelab.common.tls.CaTrustManager.RejectedException;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A verifier that searches for one valid path from a certificate to a trusted one. A path must pass
 * {@link ChainRules} and the JDK's PKIX validator. The JDK's path builder is not used: it stops at
 * the first root whose key fits, even an expired one. Thread-safe.
 *
 * @param unknownAuthorityHint the fix to suggest when there is no path at all
 */
record ChainVerifier(List<X509Certificate> roots, String unknownAuthorityHint) {
    /** Bounds the work that certificates which sign each other can cause. */
    private static final int MAX_SIGNATURE_CHECKS = 100;

    /**
     * Throws with the defect of the shortest path if no path is valid.
     *
     * @param presented the leaf, then possible intermediates in any order
     * @param allowsAlgorithm whether the connection permits a signature algorithm
     */
    void verify(List<X509Certificate> presented, ChainRules.Role role, Predicate<String> allowsAlgorithm)
            throws RejectedException {
        var defects = new ArrayList<RejectedException>();
        for (var path : paths(presented)) {
            try {
                ChainRules.check(path, role, allowsAlgorithm);
                for (int i = 1; i < path.size(); i++) {
                    validate(path.get(i - 1), path.get(i));
                }
                return;
            } catch (RejectedException e) {
                defects.add(e);
            } catch (GeneralSecurityException e) {
                defects.add(new RejectedException("x509: " + e.getMessage()));
            }
        }
        throw defects.isEmpty()
                ? new RejectedException("x509: certificate signed by unknown authority; " + unknownAuthorityHint)
                : defects.getFirst();
    }

    /** Breadth-first; each path begins with the leaf and ends with a root. */
    private List<List<X509Certificate>> paths(List<X509Certificate> presented) {
        var complete = new ArrayList<List<X509Certificate>>();
        var partial = new ArrayDeque<List<X509Certificate>>();
        partial.add(List.of(presented.getFirst()));
        int checks = 0;
        while (!partial.isEmpty()) {
            var path = partial.remove();
            if (roots.contains(path.getLast())) {
                complete.add(path);
                continue;
            }
            for (var issuer : possibleIssuers(path, presented)) {
                checks++;
                if (checks <= MAX_SIGNATURE_CHECKS && new CertificateInfo(path.getLast()).isSignedBy(issuer)) {
                    partial.add(Stream.concat(path.stream(), Stream.of(issuer)).toList());
                }
            }
        }
        return complete;
    }

    private List<X509Certificate> possibleIssuers(List<X509Certificate> path, List<X509Certificate> presented) {
        var name = path.getLast().getIssuerX500Principal();
        return Stream.concat(roots.stream(), presented.stream())
                .filter(it -> it.getSubjectX500Principal().equals(name) && !path.contains(it))
                // Go has no DSA, and the size of such a key is unbounded.
                .filter(it -> !(it.getPublicKey() instanceof DSAKey))
                .distinct()
                .toList();
    }

    /** Link by link: over a whole path, the JDK applies DNS constraints to a user's common name. */
    private static void validate(X509Certificate certificate, X509Certificate issuer) throws GeneralSecurityException {
        // By name and key, because a renewed CA has a new serial number.
        var anchor = new TrustAnchor(issuer.getSubjectX500Principal(), issuer.getPublicKey(), null);
        var parameters = new PKIXParameters(Set.of(anchor));
        parameters.setRevocationEnabled(false); // etcd knows only the CRL file of its flags
        parameters.setPolicyQualifiersRejected(false);
        var link = CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate));
        CertPathValidator.getInstance("PKIX").validate(link, parameters);
    }
}
