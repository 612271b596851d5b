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
 */
public record CertStatus(CertSubject subject, Optional<CertificateInfo> info, CertProblem defect) {
    /** Validates the copy in the CA's own folder. */
    public static CertStatus of(LabCa ca, CertSubject subject) {
        return of(ca, subject, subject.hosts().stream().findFirst(), () -> Pem.certificates(ca.certificate(subject)));
    }

    static CertStatus of(LabCa ca, CertSubject subject, Optional<String> host, Supplier<List<X509Certificate>> chain) {
        try {
            var info = new CertificateInfo(chain.get().getFirst());
            return new CertStatus(subject, Optional.of(info), defect(ca, info, host));
        } catch (TlsFileException | LabException e) {
            return new CertStatus(subject, Optional.empty(), CertProblem.other("unreadable (" + e.getMessage() + ")"));
        }
    }

    private static CertProblem defect(LabCa ca, CertificateInfo info, Optional<String> host) {
        var now = Instant.now();
        if (!info.isSignedBy(Pem.certificates(ca.certificate(LabCa.SELF)).getFirst())) {
            return CertProblem.other("of another authority");
        }
        if (Pem.revoked(ca.revocations()).contains(info.certificate().getSerialNumber())) {
            return CertProblem.REVOKED;
        }
        if (info.validityError(now).isPresent()) {
            return CertProblem.other(now.isAfter(info.notAfter()) ? "expired" : "not valid yet");
        }
        return host.filter(it -> !info.isValidFor(it))
                .map(it -> CertProblem.other("for another host than " + it))
                .orElse(CertProblem.NONE);
    }

    /** Whole days, rounded up. */
    public long daysLeft() {
        return info.map(it -> Math.ceilDiv(
                        Duration.between(Instant.now(), it.notAfter()).toSeconds(),
                        Duration.ofDays(1).toSeconds()))
                .orElse(0L);
    }
}
