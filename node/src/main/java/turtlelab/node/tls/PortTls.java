package turtlelab.node.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.tls.CaTrustManager;
import turtlelab.common.tls.CertificateInfo;
import turtlelab.common.tls.CertificateIssuer;
import turtlelab.common.tls.CertifiedKey;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFileException;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;

/**
 * The TLS context of one port, for inbound connections and outbound ones to peers. Certificate and
 * key are reloaded when their files change; while they do not match, the last valid pair stays in
 * use. Thread-safe; may block on disk I/O.
 */
public final class PortTls {
    private static final Logger LOG = LoggerFactory.getLogger(PortTls.class);

    /** Of a port without certificates. */
    public static final PortTls NONE = new PortTls(PortTlsConfig.NONE);

    private final PortTlsConfig config;
    private final CaTrustManager trustManager;
    private final Optional<PortTls> outbound;
    private List<String> stamps;
    private Tls current;

    private PortTls(PortTlsConfig config) {
        this.config = config;
        this.trustManager = config.files().trustManager(config.autoTls(), config.certPolicy());
        this.outbound = config.outbound().map(PortTls::new);
        this.stamps = stamps();
        this.current = read();
    }

    /**
     * Reads all files, first generating auto-TLS ones for these URLs; throws {@link
     * TlsFileException}.
     */
    public static PortTls open(PortTlsConfig config, UrlSet urls) {
        var _ = config.certPolicy().revoked();
        var files = config.files();
        if (config.autoTls() && !areValid(files)) {
            var hosts = urls.urls().stream().map(HttpUrl::bareHost).distinct().toList();
            CertificateIssuer.selfSigned(new CertificateIssuer.Request(
                            "etcd", "", hosts, Instant.now().plus(config.autoTlsValidity())))
                    .write(Path.of(files.certificate()), Path.of(files.key()));
        }
        return new PortTls(config);
    }

    private static boolean areValid(TlsFiles files) {
        try {
            return files.identity().flatMap(PortTls::validityError).isEmpty();
        } catch (TlsFileException _) {
            return false;
        }
    }

    private static Optional<String> validityError(CertifiedKey key) {
        return new CertificateInfo(key.certificate()).validityError(Instant.now());
    }

    public boolean requiresClientCert() {
        return config.requiresClientCert();
    }

    /** The current context, reloaded if the files have changed. */
    public synchronized Tls current() {
        var seen = stamps();
        if (!seen.equals(stamps)) {
            stamps = seen;
            try {
                current = read();
                LOG.info(
                        "reloaded the certificate in {} for new connections",
                        config.files().certificate());
            } catch (TlsFileException e) {
                LOG.warn("{}; the previous certificate stays in use", e.getMessage());
            }
        }
        return current;
    }

    /** The current context for connections to other members. */
    public Tls outbound() {
        return outbound.orElse(this).current();
    }

    private Tls read() {
        var key = config.files().identity();
        key.flatMap(PortTls::validityError)
                .ifPresent(it -> LOG.warn("{}: {}", config.files().certificate(), it));
        return new Tls(key, trustManager);
    }

    private List<String> stamps() {
        var files = config.files();
        return files.hasIdentity() ? List.of(stamp(files.certificate()), stamp(files.key())) : List.of();
    }

    /** Uses ctime, which even {@code cp -p} and {@code chmod} change. */
    private static String stamp(String file) {
        try {
            return Files.readAttributes(Path.of(file), "unix:ino,size,ctime").toString();
        } catch (IOException _) { // the read that follows reports the cause
            return "";
        }
    }

    /** An engine for connecting to a peer, whose certificate must match the URL's host. */
    public SSLEngine clientEngine(HttpUrl url) {
        var engine = outbound().context().createSSLEngine(url.bareHost(), url.port());
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setCipherSuites(config.suites().filter(parameters.getCipherSuites()));
        parameters.setProtocols(config.versions().filter(parameters.getProtocols()));
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** ALPN prefers HTTP/1, which curl and browsers need; gRPC clients offer only h2. */
    SSLEngine serverEngine() {
        var engine = current().context().createSSLEngine();
        engine.setUseClientMode(false);
        var parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"http/1.1", "h2"});
        parameters.setNeedClientAuth(config.requiresClientCert());
        parameters.setCipherSuites(config.suites().filter(parameters.getCipherSuites()));
        parameters.setProtocols(config.versions().filter(parameters.getProtocols()));
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Validates a client after the handshake; returns its common name if that is used as the user.
     */
    Optional<String> verifyClient(SSLEngine engine, InetAddress from) throws SSLException {
        if (!config.requiresClientCert()) {
            return Optional.empty();
        }
        var chain = Stream.of(engine.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
        var certificate = new CertificateInfo(chain.getFirst());
        try {
            trustManager.reverify(chain);
            config.certPolicy().checkAddress(certificate, from);
        } catch (CaTrustManager.RejectedException e) {
            throw new SSLException(e);
        }
        return config.clientCertAuth() ? Optional.of(certificate.commonName()) : Optional.empty();
    }
}
