package turtlelab.node.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.join.tls.Holder;
import turtlelab.join.tls.Mint;
import turtlelab.join.tls.Papers;
import turtlelab.join.tls.Tls;
import turtlelab.join.tls.TlsFiles;
import turtlelab.join.tls.Trust;
import turtlelab.join.tls.UnusableFile;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;

/**
 * The TLS context of one port, for inbound connections and outbound ones to peers. Certificate and key are reloaded when their files change; while they do not match, the last valid pair stays in use. Thread-safe; may block on disk I/O.
 */
public final class PortTls {
    private static final Logger LOG = LoggerFactory.getLogger(PortTls.class);
    private static final Duration SELF_MADE_LIFE = Duration.ofDays(365);

    /** Of a port without certificates. */
    public static final PortTls NONE = new PortTls(TlsRules.NONE);

    private final TlsRules rules;
    private final Trust trust;
    private List<String> stamps;
    private Tls current;

    private PortTls(TlsRules rules) {
        this.rules = rules;
        this.trust = rules.files().trust(rules.selfMade(), rules.admittance());
        this.stamps = stamps();
        this.current = read();
    }

    /**
 * Reads all files, first generating auto-TLS ones for these URLs; throws {@link UnusableFile}.
 */
    public static PortTls open(TlsRules rules, UrlSet urls) {
        var _ = rules.admittance().revoked();
        var files = rules.files();
        if (rules.selfMade() && !areGood(files)) {
            var hosts = urls.urls().stream().map(HttpUrl::bareHost).distinct().toList();
            Mint.selfSigned(new Mint.Order("etcd", "", hosts, Instant.now().plus(SELF_MADE_LIFE)))
                    .write(Path.of(files.certificate()), Path.of(files.key()));
        }
        return new PortTls(rules);
    }

    private static boolean areGood(TlsFiles files) {
        try {
            return files.papers().flatMap(PortTls::untimely).isEmpty();
        } catch (UnusableFile _) {
            return false;
        }
    }

    private static Optional<String> untimely(Papers papers) {
        return new Holder(papers.certificate()).untimely(Instant.now());
    }

    public boolean demandsCertificates() {
        return rules.demandsCertificates();
    }

    /**
 * The current context, reloaded if the files have changed.
 */
    public synchronized Tls now() {
        var seen = stamps();
        if (!seen.equals(stamps)) {
            stamps = seen;
            try {
                current = read();
                LOG.info(
                        "reloaded the certificate in {} for new connections",
                        rules.files().certificate());
            } catch (UnusableFile e) {
                LOG.warn("{}; the previous certificate stays in use", e.getMessage());
            }
        }
        return current;
    }

    private Tls read() {
        var papers = rules.files().papers();
        papers.flatMap(PortTls::untimely)
                .ifPresent(it -> LOG.warn("{}: {}", rules.files().certificate(), it));
        return new Tls(papers, trust);
    }

    private List<String> stamps() {
        var files = rules.files();
        return files.hasPapers()
                ? List.of(stamp(files.certificate()), stamp(files.key()))
                : List.of();
    }

    /**
 * Uses ctime, which even {@code cp -p} and {@code chmod} change.
 */
    private static String stamp(String file) {
        try {
            return Files.readAttributes(Path.of(file), "unix:ino,size,ctime").toString();
        } catch (IOException _) { // the read that follows reports the cause
            return "";
        }
    }

    /**
 * An engine for connecting to a peer, whose certificate must match the URL's host.
 */
    public SSLEngine calling(HttpUrl url) {
        var engine = now().context().createSSLEngine(url.bareHost(), url.port());
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setCipherSuites(rules.suites().among(parameters.getCipherSuites()));
        parameters.setProtocols(rules.versions().among(parameters.getProtocols()));
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
 * ALPN prefers HTTP/1, which curl and browsers need; gRPC clients offer only h2.
 */
    SSLEngine called() {
        var engine = now().context().createSSLEngine();
        engine.setUseClientMode(false);
        var parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"http/1.1", "h2"});
        parameters.setNeedClientAuth(rules.demandsCertificates());
        parameters.setCipherSuites(rules.suites().among(parameters.getCipherSuites()));
        parameters.setProtocols(rules.versions().among(parameters.getProtocols()));
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
 * Validates a client after the handshake; returns its common name if that is used as the user.
 */
    Optional<String> admit(SSLEngine engine, InetAddress from) throws SSLException {
        if (!rules.demandsCertificates()) {
            return Optional.empty();
        }
        var chain =
                Stream.of(engine.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toList();
        var holder = new Holder(chain.getFirst());
        try {
            trust.review(chain);
            rules.admittance().checkCaller(holder, from);
        } catch (Trust.Refused e) {
            throw new SSLException(e);
        }
        return rules.namesUsers() ? Optional.of(holder.commonName()) : Optional.empty();
    }
}
