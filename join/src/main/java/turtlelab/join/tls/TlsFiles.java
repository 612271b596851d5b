package turtlelab.join.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The paths of an endpoint's TLS files as given by flags; empty for none.
 */
public record TlsFiles(String certificate, String key, String authorities) {
    public static final TlsFiles NONE = new TlsFiles("", "", "");

    public boolean hasPapers() {
        return !certificate.isEmpty() || !key.isEmpty();
    }

    /** Reads certificate and key; throws {@link UnusableFile}. */
    public Optional<Papers> papers() {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new UnusableFile(
                    "KeyFile and CertFile must both be present[key: %s, cert: %s]"
                            .formatted(key, certificate));
        }
        return hasPapers()
                ? Optional.of(Papers.read(Path.of(certificate), Path.of(key)))
                : Optional.empty();
    }

    /**
 * Reads the CA file; throws {@link UnusableFile}.
 */
    public Trust trust(boolean believesServers, Trust.Objection objection) {
        return new Trust(
                Optional.of(authorities).filter(it -> !it.isEmpty()).map(Path::of),
                believesServers,
                objection);
    }

    /**
 * Reads all files, for a client that verifies servers; throws {@link UnusableFile}.
 */
    public Tls read() {
        return equals(NONE) ? Tls.NONE : new Tls(papers(), trust(false, Trust.Objection.NONE));
    }
}
