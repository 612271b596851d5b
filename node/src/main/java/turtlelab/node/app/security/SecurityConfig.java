package turtlelab.node.app.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.tls.TlsFileException;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.auth.Authenticator;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.UrlSet;
import turtlelab.node.tls.PortTls;
import turtlelab.node.tls.PortTlsConfig;

/**
 * A node's TLS and authentication settings, before any file is read.
 *
 * @param warnings to log at startup
 */
public record SecurityConfig(
        PortTlsConfig client,
        PortTlsConfig peer,
        TokenFlags tokens,
        int bcryptCost,
        Optional<Login> joinLogin,
        List<String> warnings) {
    private static final int MIN_COST = 4;
    private static final int MAX_COST = 31;

    /** The loaded TLS contexts and authenticator. */
    public record Loaded(PortTls client, PortTls peer, Authenticator authenticator, Optional<Login> joinLogin) {
        /**
         * The credentials with which this node joins a cluster; renewed certificates take effect.
         */
        public ClientCredentials credentials() {
            return new ClientCredentials(client.outbound(), peer.outbound(), false, joinLogin);
        }
    }

    /** Reads the flags of a node with this data dir. */
    public static SecurityConfig of(FlagSettings settings, Path data) throws ConfigException {
        var client = new TlsFlags(settings, false);
        var peer = new TlsFlags(settings, true);
        var tokens = TokenFlags.of(settings);
        var warnings = new ArrayList<>(tokens.warnings());
        warnings.addAll(client.warnings());
        warnings.addAll(peer.warnings());
        if (Stream.of(client, peer)
                .flatMap(it -> it.listening().stream())
                .anyMatch(it -> !it.secure() && !it.isSocketFile())) {
            warnings.add("insecure lab: no TLS on http:// URLs; do not expose these ports");
        }
        long cost = settings.number("bcrypt-cost");
        if (cost < MIN_COST || cost > MAX_COST) {
            cost = PasswordHasher.DEFAULT_COST;
            warnings.add("--bcrypt-cost must be from %d to %d: using %d".formatted(MIN_COST, MAX_COST, cost));
        }
        var clientRules = client.rules(data);
        for (var suite : clientRules.suites().disabled()) {
            warnings.add("--cipher-suites: " + suite + " is not offered: Java disables it");
        }
        return new SecurityConfig(
                clientRules, peer.rules(data), tokens, (int) cost, joinLogin(settings), List.copyOf(warnings));
    }

    /**
     * Reads all files, for a node that listens on these URLs.
     *
     * @throws IOException whose message names the file and the fix
     */
    public Loaded open(UrlSet clients, UrlSet peers, TimeSource time) throws IOException {
        try {
            var authenticator =
                    new Authenticator(new PasswordHasher(new SecureRandom(), bcryptCost), tokens.open(time));
            return new Loaded(PortTls.open(client, clients), PortTls.open(peer, peers), authenticator, joinLogin);
        } catch (TlsFileException e) {
            throw new IOException(e.getMessage());
        }
    }

    private static Optional<Login> joinLogin(FlagSettings settings) throws ConfigException {
        var login = Login.parse(settings.text("join-user"));
        if (login.isEmpty() && !settings.text("join-user").isEmpty()) {
            throw ConfigException.refused("--join-user: use USER:PASSWORD");
        }
        return login;
    }
}
