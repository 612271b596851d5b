package turtlelab.join.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that always presents its certificate, ignoring the peer's list of accepted CAs, so that the peer can report why it rejects it.
 */
final class ShownPapers extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";
    private final Optional<Papers> papers;

    ShownPapers(Optional<Papers> papers) {
        this.papers = papers;
    }

    private @Nullable String alias(String... kinds) {
        return papers.isPresent() && List.of(kinds).contains(papers.get().key().getAlgorithm())
                ? ALIAS
                : null;
    }

    @Override
    public String[] getClientAliases(String kind, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String kind, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public @Nullable String chooseClientAlias(String[] kinds, Principal[] issuers, Socket socket) {
        return alias(kinds);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] kinds, Principal[] issuers, SSLEngine engine) {
        return alias(kinds);
    }

    @Override
    public @Nullable String chooseServerAlias(String kind, Principal[] issuers, Socket socket) {
        return alias(kind);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String kind, Principal[] issuers, SSLEngine engine) {
        return alias(kind);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return papers.orElseThrow().chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return papers.orElseThrow().key();
    }
}
