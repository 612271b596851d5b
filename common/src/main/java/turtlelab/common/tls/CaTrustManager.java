package turtlelab.common.tls;

import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import turtlelab.common.tls.ChainRules.Role;

/**
 * A trust manager that accepts the certificates that etcd accepts. A rejection has Go's message and
 * names the fix. Thread-safe.
 */
public final class CaTrustManager extends X509ExtendedTrustManager {
    static {
        JsseSettings.apply();
    }

    private final Optional<Path> file;
    private final List<X509Certificate> roots;
    private final boolean skipVerify;
    private final ChainPolicy policy;
    private @Nullable X509TrustManager system;

    /** An additional check of a certificate chain, which returns a reason to reject it. */
    public interface ChainPolicy {
        ChainPolicy NONE = _ -> Optional.empty();

        Optional<String> check(List<X509Certificate> chain);
    }

    /** Thrown when a certificate is rejected. */
    public static final class RejectedException extends CertificateException {
        private static final long serialVersionUID = 1;

        public RejectedException(String why) {
            super(why);
        }
    }

    /**
     * Reads the CA file once.
     *
     * @param file the system's CAs are used if it is empty
     * @param skipVerify whether to skip the verification of server certificates
     */
    public CaTrustManager(Optional<Path> file, boolean skipVerify, ChainPolicy policy) {
        this.file = file;
        this.roots = file.map(Pem::certificates).orElse(List.of());
        this.skipVerify = skipVerify;
        this.policy = policy;
    }

    /** Verifies a client's chain again, since a resumed session skips the trust manager. */
    public void reverify(List<X509Certificate> chain) throws RejectedException {
        verify(chain, Role.CLIENT, null);
    }

    private void verify(List<X509Certificate> chain, Role role, @Nullable SSLSession handshake)
            throws RejectedException {
        verifier().verify(chain, role, algorithm -> allows(handshake, algorithm));
        var why = policy.check(chain);
        if (why.isPresent()) {
            throw new RejectedException(why.get());
        }
    }

    private static boolean allows(@Nullable SSLSession handshake, String algorithm) {
        return !(handshake instanceof ExtendedSSLSession session)
                || Stream.of(session.getLocalSupportedSignatureAlgorithms()).anyMatch(algorithm::equalsIgnoreCase);
    }

    private void verifyServer(
            X509Certificate[] chain, String authType, @Nullable SSLSession handshake, SSLParameters parameters)
            throws CertificateException {
        if (skipVerify) {
            return;
        }
        verify(List.of(chain), Role.SERVER, handshake);
        if (file.isEmpty()) { // the JDK distrusts some of the public CAs that it ships
            system().checkServerTrusted(chain, authType);
        }
        var identification = parameters.getEndpointIdentificationAlgorithm();
        if (identification != null && !identification.isEmpty()) {
            verifyHost(new CertificateInfo(chain[0]), handshake == null ? null : handshake.getPeerHost());
        }
    }

    private static void verifyHost(CertificateInfo server, @Nullable String host) throws RejectedException {
        if (host == null) {
            throw new RejectedException("x509: the connection has no host name to verify");
        }
        if (!server.isValidFor(host)) {
            throw new RejectedException("x509: certificate is valid for "
                    + server.subjectAltNames()
                    + ", not for this host; its subjectAltName needs "
                    + CertificateInfo.subjectAltNameFor(host));
        }
    }

    private ChainVerifier verifier() throws RejectedException {
        return file.isPresent()
                ? new ChainVerifier(roots, "it needs the signature of " + file.get())
                : new ChainVerifier(List.of(system().getAcceptedIssuers()), "name the file of its CA");
    }

    /** Loaded on first use, because the system has many CAs. */
    private synchronized X509TrustManager system() throws RejectedException {
        try {
            if (system == null) {
                var factory = TrustManagerFactory.getInstance("PKIX");
                factory.init((KeyStore) null);
                system = (X509TrustManager) factory.getTrustManagers()[0];
            }
            return system;
        } catch (GeneralSecurityException e) {
            throw new RejectedException("x509: failed to load system roots: " + e.getMessage());
        }
    }

    /**
     * Names no issuers, so that a client always presents its certificate and gets a specific error.
     */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verify(List.of(chain), Role.CLIENT, null);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verify(List.of(chain), Role.CLIENT, ((SSLSocket) socket).getHandshakeSession());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verify(List.of(chain), Role.CLIENT, engine.getHandshakeSession());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verifyServer(chain, authType, null, new SSLParameters());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        var secure = (SSLSocket) socket;
        verifyServer(chain, authType, secure.getHandshakeSession(), secure.getSSLParameters());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verifyServer(chain, authType, engine.getHandshakeSession(), engine.getSSLParameters());
    }
}
