package turtlelab.node.tls;

import java.util.List;
import turtlelab.join.tls.TlsFiles;

/**
 * The TLS flags of one port.
 * @param namesUsers a client certificate is required, and its common name is the user
 * @param selfMade the node generates a self-signed certificate and trusts those of its peers
 */
public record TlsRules(
        TlsFiles files,
        boolean namesUsers,
        boolean selfMade,
        Admittance admittance,
        CipherSuites suites,
        TlsVersions versions) {
    static final TlsRules NONE =
            new TlsRules(
                    TlsFiles.NONE,
                    false,
                    false,
                    new Admittance("", "", "", false),
                    new CipherSuites(List.of()),
                    TlsVersions.ALL);

    /**
 * A name restriction also requires one, since it would otherwise have no effect.
 */
    boolean demandsCertificates() {
        return namesUsers
                || !files.authorities().isEmpty()
                || !admittance.commonName().isEmpty()
                || !admittance.host().isEmpty();
    }
}
