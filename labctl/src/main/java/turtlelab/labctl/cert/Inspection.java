package turtlelab.labctl.cert;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.tls.Holder;
import turtlelab.join.tls.Pem;
import turtlelab.join.tls.UnusableFile;

/**
 * The result of validating a certificate.
 * @param holder empty if the certificate is unreadable
 * @param flaw a phrase; empty if the certificate is valid
 */
public record Inspection(Bearer bearer, Optional<Holder> holder, String flaw) {
    public static final String REVOKED = "revoked";

    /**
 * Validates the copy in the CA's own folder.
 */
    public static Inspection of(Authority authority, Bearer bearer) {
        return of(
                authority,
                bearer,
                bearer.hosts().stream().findFirst(),
                () -> Pem.certificates(authority.certificate(bearer)));
    }

    static Inspection of(
            Authority authority,
            Bearer bearer,
            Optional<String> host,
            Supplier<List<X509Certificate>> chain) {
        try {
            var holder = new Holder(chain.get().getFirst());
            return new Inspection(bearer, Optional.of(holder), flaw(authority, holder, host));
        } catch (UnusableFile | LabFailure e) {
            return new Inspection(bearer, Optional.empty(), "unreadable (" + e.getMessage() + ")");
        }
    }

    private static String flaw(Authority authority, Holder holder, Optional<String> host) {
        var now = Instant.now();
        if (!holder.isSignedBy(
                Pem.certificates(authority.certificate(Authority.SELF)).getFirst())) {
            return "of another authority";
        }
        if (Pem.revoked(authority.revocations()).contains(holder.certificate().getSerialNumber())) {
            return REVOKED;
        }
        if (holder.untimely(now).isPresent()) {
            return now.isAfter(holder.end()) ? "expired" : "not valid yet";
        }
        return host.filter(it -> !holder.isFor(it))
                .map(it -> "for another host than " + it)
                .orElse("");
    }

    /** Whole days, rounded up. */
    public long daysLeft() {
        return holder.map(
                        it ->
                                Math.ceilDiv(
                                        Duration.between(Instant.now(), it.end()).toSeconds(),
                                        Duration.ofDays(1).toSeconds()))
                .orElse(0L);
    }
}
