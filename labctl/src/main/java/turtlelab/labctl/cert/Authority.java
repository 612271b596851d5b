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
import turtlelab.join.tls.Mint;
import turtlelab.join.tls.Papers;
import turtlelab.join.tls.Pem;
import turtlelab.join.tls.Tls;
import turtlelab.join.tls.TlsFiles;
import turtlelab.join.tls.UnusableFile;

/**
 * A lab's certificate authority and the certificates it issued, in a folder that only its owner can read.
 */
public final class Authority {
    public static final Duration USUAL_LIFE = Duration.ofDays(365);
    private static final Duration OWN_LIFE = Duration.ofDays(3653);
    private static final String SERIALS = ".serials";

    /**
 * The subject of the CA itself.
 */
    public static final Bearer SELF = new Bearer("ca", "Turtle Lab CA", List.of());

    private final Path folder;
    private final Map<Bearer, Tls> known = new HashMap<>();

    public Authority(Path folder) {
        this.folder = folder;
    }

    public Path folder() {
        return folder;
    }

    public Path certificate(Bearer bearer) {
        return folder.resolve(bearer.name() + ".pem");
    }

    Path key(Bearer bearer) {
        return folder.resolve(bearer.name() + ".key");
    }

    Path revocations() {
        return folder.resolve("crl.pem");
    }

    public boolean exists() {
        return Files.exists(certificate(SELF));
    }

    /**
 * The TLS files for a client.
 */
    public TlsFiles files(Bearer bearer) {
        return new TlsFiles(
                certificate(bearer).toString(),
                key(bearer).toString(),
                certificate(SELF).toString());
    }

    /**
 * The loaded TLS credentials for a client.
 */
    public synchronized Tls tls(Bearer bearer) {
        return known.computeIfAbsent(bearer, it -> files(it).read());
    }

    /**
 * Creates the CA and labctl's own certificates if they are missing.
 */
    public synchronized void found() {
        if (!exists()) {
            newAuthority().write(certificate(SELF), key(SELF));
        }
        if (Files.notExists(revocations())) {
            Pem.write(revocations(), mint().revocations(List.of()));
        }
        clients().forEach(it -> provide(it, USUAL_LIFE));
    }

    /**
 * The subjects of labctl's and all users' client certificates.
 */
    public List<Bearer> clients() {
        try (var files = Files.list(folder)) {
            var users =
                    files.map(it -> String.valueOf(it.getFileName()))
                            .filter(it -> it.startsWith(Bearer.CLIENT) && it.endsWith(SERIALS))
                            .sorted()
                            .map(it -> it.substring(Bearer.CLIENT.length(), it.lastIndexOf('.')))
                            .map(Bearer::user);
            return Stream.concat(Stream.of(Bearer.VISITOR, Bearer.NAMELESS, Bearer.ROOT), users)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
 * Issues a certificate unless the subject has one.
 */
    public synchronized void provide(Bearer bearer, Duration life) {
        if (Files.notExists(certificate(bearer))) {
            renew(bearer, life);
        }
    }

    /**
 * Issues a new certificate. The key is reused unless revoked, so that only one file changes.
 */
    public synchronized void renew(Bearer bearer, Duration life) {
        issue(bearer, mint(), order(bearer, bearer.hosts(), life));
    }

    /**
 * Issues a deliberately invalid certificate.
 */
    public synchronized void spoil(Bearer bearer, Flaw flaw) {
        var hosts = flaw == Flaw.OTHER_HOST ? List.of("192.0.2.1") : bearer.hosts();
        var life = flaw == Flaw.EXPIRED ? Duration.ofHours(-1) : USUAL_LIFE;
        issue(
                bearer,
                flaw == Flaw.OTHER_AUTHORITY ? new Mint(newAuthority()) : mint(),
                order(bearer, hosts, life));
    }

    /**
 * Revokes every certificate ever issued to the subject.
 */
    public synchronized void revoke(Bearer bearer) {
        var all = new TreeSet<>(Pem.revoked(revocations()));
        serials(bearer).lines().map(it -> new BigInteger(it, 16)).forEach(all::add);
        Pem.write(revocations(), mint().revocations(all));
    }

    public boolean hasRevoked(Bearer bearer) {
        return serials(bearer)
                .lines()
                .reduce((_, last) -> last)
                .map(it -> new BigInteger(it, 16))
                .filter(Pem.revoked(revocations())::contains)
                .isPresent();
    }

    private void issue(Bearer bearer, Mint mint, Mint.Order order) {
        var papers = mint.issue(order, keys(bearer));
        Pem.write(
                folder.resolve(bearer.name() + SERIALS),
                serials(bearer) + papers.certificate().getSerialNumber().toString(16) + "\n");
        papers.write(certificate(bearer), key(bearer));
        known.remove(bearer);
    }

    private KeyPair keys(Bearer bearer) {
        try {
            return hasRevoked(bearer)
                    ? Mint.newKeys()
                    : Papers.read(certificate(bearer), key(bearer)).keys();
        } catch (UnusableFile _) { // missing or unusable
            return Mint.newKeys();
        }
    }

    private String serials(Bearer bearer) {
        var file = folder.resolve(bearer.name() + SERIALS);
        return Files.exists(file) ? text(file) : "";
    }

    static String text(Path file) {
        return new String(Pem.bytes(file), UTF_8);
    }

    private Mint mint() {
        return new Mint(new Papers(Pem.certificates(certificate(SELF)), Pem.privateKey(key(SELF))));
    }

    private static Papers newAuthority() {
        return Mint.authority(order(SELF, List.of(), OWN_LIFE));
    }

    private static Mint.Order order(Bearer bearer, List<String> hosts, Duration life) {
        return new Mint.Order("Turtle Lab", bearer.commonName(), hosts, Instant.now().plus(life));
    }
}
