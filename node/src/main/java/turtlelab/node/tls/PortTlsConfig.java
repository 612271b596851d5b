package turtlelab.node.tls;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.tls.TlsFiles;

/**
 * The TLS flags of one port.
 *
 * @param outboundFiles another certificate for connections to other members; may be none
 * @param clientCertAuth a client certificate is required, and its common name is the user
 * @param autoTls the node generates a self-signed certificate and trusts those of its peers
 */
public record PortTlsConfig(
        TlsFiles files,
        TlsFiles outboundFiles,
        boolean clientCertAuth,
        boolean autoTls,
        Duration autoTlsValidity,
        ClientCertPolicy certPolicy,
        CipherSuites suites,
        TlsVersions versions) {
    static final PortTlsConfig NONE = new PortTlsConfig(
            TlsFiles.NONE,
            TlsFiles.NONE,
            false,
            false,
            Duration.ZERO,
            new ClientCertPolicy("", "", "", false),
            new CipherSuites(List.of()),
            TlsVersions.ALL);

    /** A name restriction also requires one, since it would otherwise have no effect. */
    boolean requiresClientCert() {
        return clientCertAuth
                || !files.caFile().isEmpty()
                || !certPolicy.commonName().isEmpty()
                || !certPolicy.host().isEmpty();
    }

    /** The configuration for connections to other members, if it differs. */
    Optional<PortTlsConfig> outbound() {
        return Optional.of(outboundFiles)
                .filter(TlsFiles::hasIdentity)
                .map(it -> new PortTlsConfig(
                        it, TlsFiles.NONE, clientCertAuth, autoTls, autoTlsValidity, certPolicy, suites, versions));
    }
}
