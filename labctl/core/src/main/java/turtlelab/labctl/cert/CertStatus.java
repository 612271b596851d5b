package turtlelab.labctl.cert;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.tls.CertificateInfo;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.TlsFileException;
import turtlelab.drivers.exec.LabException;

/**
 * The result of validating a certificate.
 *
 * @param info empty if the certificate is unreadable
 * @param defect a phrase; empty if the certificate is valid
 */
public record CertStatus(CertSubject subject, Optional<CertificateInfo> info, String defect) {
    public static final String REVOKED = "revoked";

    public static final String WRONG_CA_FILE = "installed with a ca.pem that lacks the lab's authority";

    /** Validates the copy in the CA's own folder. */
    public static CertStatus of(LabCa ca, CertSubject subject) {
        return of(ca, subject, subject.hosts().stream().findFirst(), () -> Pem.certificates(ca.certificate(subject)));
    }

    static CertStatus of(LabCa ca, CertSubject subject, Optional<String> host, Supplier<List<X509Certificate>> chain) {
        try {
            var info = new CertificateInfo(chain.get().getFirst());
            return new CertStatus(subject, Optional.of(info), defect(ca, info, host));
        } catch (TlsFileException | LabException e) {
            return new CertStatus(subject, Optional.empty(), "unreadable (" + e.getMessage() + ")");
        }
    }

    private static String defect(LabCa ca, CertificateInfo info, Optional<String> host) {
        var now = Instant.now();
        if (!info.isSignedBy(Pem.certificates(ca.certificate(LabCa.SELF)).getFirst())) {
            return "of another authority";
        }
        if (Pem.revoked(ca.revocations()).contains(info.certificate().getSerialNumber())) {
            return REVOKED;
        }
        if (info.validityError(now).isPresent()) {
            return now.isAfter(info.notAfter()) ? "expired" : "not valid yet";
        }
        return host.filter(it -> !info.isValidFor(it))
                .map(it -> "for another host than " + it)
                .orElse("");
    }

    /** Whole days, rounded up. */
    public long daysLeft() {
        return info.map(it -> Math.ceilDiv(
                        Duration.between(Instant.now(), it.notAfter()).toSeconds(),
                        Duration.ofDays(1).toSeconds()))
                .orElse(0L);
    }
}
