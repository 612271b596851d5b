package turtlelab.common.tls;

import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** The TLS configuration of one endpoint: its certificate and trusted CAs. Thread-safe. */
public final class Tls {
    /** No certificate, and the system's trusted CAs. */
    public static final Tls NONE =
            new Tls(Optional.empty(), new CaTrustManager(Optional.empty(), false, CaTrustManager.ChainPolicy.NONE));

    private final Optional<CertifiedKey> identity;
    private final CaTrustManager trustManager;
    private @Nullable SSLContext context;

    public Tls(Optional<CertifiedKey> identity, CaTrustManager trustManager) {
        this.identity = identity;
        this.trustManager = trustManager;
    }

    /** Whether the URL uses HTTPS. */
    public static boolean isHttps(String url) {
        return url.regionMatches(true, 0, "https:", 0, "https:".length());
    }

    public KeyManager[] keyManagers() {
        return new KeyManager[] {new SingleKeyManager(identity)};
    }

    public CaTrustManager trustManager() {
        return trustManager;
    }

    public synchronized SSLContext context() {
        try {
            if (context == null) {
                context = SSLContext.getInstance("TLS");
                context.init(keyManagers(), new TrustManager[] {trustManager}, null);
            }
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support TLS", e);
        }
    }
}
