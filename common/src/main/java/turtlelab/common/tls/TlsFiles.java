package turtlelab.common.tls;

import java.nio.file.Path;
import java.util.Optional;

/** The paths of an endpoint's TLS files as given by flags; empty for none. */
public record TlsFiles(String certificate, String key, String caFile) {
    public static final TlsFiles NONE = new TlsFiles("", "", "");

    public boolean hasIdentity() {
        return !certificate.isEmpty() || !key.isEmpty();
    }

    /** Reads certificate and key; throws {@link TlsFileException}. */
    public Optional<CertifiedKey> identity() {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new TlsFileException(
                    "KeyFile and CertFile must both be present[key: %s, cert: %s]".formatted(key, certificate));
        }
        return hasIdentity() ? Optional.of(CertifiedKey.read(Path.of(certificate), Path.of(key))) : Optional.empty();
    }

    /** Reads the CA file; throws {@link TlsFileException}. */
    public CaTrustManager trustManager(boolean skipVerify, CaTrustManager.ChainPolicy policy) {
        return new CaTrustManager(
                Optional.of(caFile).filter(it -> !it.isEmpty()).map(Path::of), skipVerify, policy);
    }

    /** Reads all files, for a client that verifies servers; throws {@link TlsFileException}. */
    public Tls read() {
        return equals(NONE) ? Tls.NONE : new Tls(identity(), trustManager(false, CaTrustManager.ChainPolicy.NONE));
    }
}
