package turtlelab.labctl.cert;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.CertifiedKey;
import turtlelab.common.tls.Pem;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFileException;
import turtlelab.common.tls.TlsFiles;

/**
 * A lab's certificate authority and the certificates it issued, in a folder that only its owner can
 * read.
 */
public final class LabCa {
    public static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);
    private static final Duration CA_VALIDITY = Duration.ofDays(3653);
    private static final String SERIALS = ".serials";

    /** The subject of the CA itself. */
    public static final CertSubject SELF = new CertSubject("ca", "Turtle Lab CA", List.of());

    private final Path folder;
    private final Map<CertSubject, Tls> cache = new HashMap<>();

    public LabCa(Path folder) {
        this.folder = folder;
    }

    public Path folder() {
        return folder;
    }

    public Path certificate(CertSubject subject) {
        return folder.resolve(subject.name() + ".pem");
    }

    Path key(CertSubject subject) {
        return folder.resolve(subject.name() + ".key");
    }

    Path revocations() {
        return folder.resolve("crl.pem");
    }

    public boolean exists() {
        return Files.exists(certificate(SELF));
    }

    /** The TLS files for a client. */
    public TlsFiles files(CertSubject subject) {
        return new TlsFiles(
                certificate(subject).toString(),
                key(subject).toString(),
                certificate(SELF).toString());
    }

    /** The loaded TLS credentials for a client. */
    public synchronized Tls tls(CertSubject subject) {
        return cache.computeIfAbsent(subject, it -> files(it).read());
    }

    /** Creates the CA and labctl's own certificates if they are missing. */
    public synchronized void initialize() {
        if (!exists()) {
            newCa().write(certificate(SELF), key(SELF));
        }
        if (Files.notExists(revocations())) {
            Pem.write(revocations(), issuer().crl(List.of()));
        }
        clients().forEach(it -> issueIfMissing(it, DEFAULT_VALIDITY));
    }

    /** The subjects of labctl's and all users' client certificates. */
    public List<CertSubject> clients() {
        try (var files = Files.list(folder)) {
            var users = files.map(it -> String.valueOf(it.getFileName()))
                    .filter(it -> it.startsWith(CertSubject.CLIENT_PREFIX) && it.endsWith(SERIALS))
                    .sorted()
                    .map(it -> it.substring(CertSubject.CLIENT_PREFIX.length(), it.lastIndexOf('.')))
                    .map(CertSubject::user);
            return Stream.concat(Stream.of(CertSubject.LABCTL_PEER, CertSubject.CLIENT_NO_CN, CertSubject.ROOT), users)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Issues a certificate unless the subject has one. */
    public synchronized void issueIfMissing(CertSubject subject, Duration validity) {
        if (Files.notExists(certificate(subject))) {
            renew(subject, validity);
        }
    }

    /**
     * Issues a new certificate. The key is reused unless revoked, so that only one file changes.
     */
    public synchronized void renew(CertSubject subject, Duration validity) {
        issue(subject, issuer(), request(subject, subject.hosts(), validity));
    }

    /** Issues a deliberately invalid certificate. */
    public synchronized void invalidate(CertSubject subject, CertDefect defect) {
        var hosts = defect == CertDefect.OTHER_HOST ? List.of("192.0.2.1") : subject.hosts();
        var validity = defect == CertDefect.EXPIRED ? Duration.ofHours(-1) : DEFAULT_VALIDITY;
        issue(
                subject,
                defect == CertDefect.OTHER_AUTHORITY ? new CertificateIssuer(newCa()) : issuer(),
                request(subject, hosts, validity));
    }

    /** Revokes every certificate ever issued to the subject. */
    public synchronized void revoke(CertSubject subject) {
        var all = new TreeSet<>(Pem.revoked(revocations()));
        serials(subject).lines().map(it -> new BigInteger(it, 16)).forEach(all::add);
        Pem.write(revocations(), issuer().crl(all));
    }

    public boolean hasRevoked(CertSubject subject) {
        return serials(subject)
                .lines()
                .reduce((_, last) -> last)
                .map(it -> new BigInteger(it, 16))
                .filter(Pem.revoked(revocations())::contains)
                .isPresent();
    }

    private void issue(CertSubject subject, CertificateIssuer issuer, CertificateIssuer.Request request) {
        var issued = issuer.issue(request, keys(subject));
        Pem.write(
                folder.resolve(subject.name() + SERIALS),
                serials(subject) + issued.certificate().getSerialNumber().toString(16) + "\n");
        issued.write(certificate(subject), key(subject));
        cache.remove(subject);
    }

    private KeyPair keys(CertSubject subject) {
        try {
            return hasRevoked(subject)
                    ? CertificateIssuer.newKeys()
                    : CertifiedKey.read(certificate(subject), key(subject)).keys();
        } catch (TlsFileException _) { // missing or unusable
            return CertificateIssuer.newKeys();
        }
    }

    private String serials(CertSubject subject) {
        var file = folder.resolve(subject.name() + SERIALS);
        return Files.exists(file) ? text(file) : "";
    }

    static String text(Path file) {
        return new String(Pem.bytes(file), UTF_8);
    }

    private CertificateIssuer issuer() {
        return new CertificateIssuer(new CertifiedKey(Pem.certificates(certificate(SELF)), Pem.privateKey(key(SELF))));
    }

    private static CertifiedKey newCa() {
        return CertificateIssuer.createCa(request(SELF, List.of(), CA_VALIDITY));
    }

    private static CertificateIssuer.Request request(CertSubject subject, List<String> hosts, Duration validity) {
        return new CertificateIssuer.Request(
                "Turtle Lab", subject.commonName(), hosts, Instant.now().plus(validity));
    }
}
