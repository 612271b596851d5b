package turtlelab.node.app.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.join.tls.UnusableFile;
import turtlelab.node.app.flags.ConfigFailure;
import turtlelab.node.app.flags.Settings;
import turtlelab.node.auth.Logins;
import turtlelab.node.auth.Passwords;
import turtlelab.node.base.Time;
import turtlelab.node.base.UrlSet;
import turtlelab.node.tls.PortTls;
import turtlelab.node.tls.TlsRules;

/**
 * A node's TLS and authentication settings, before any file is read.
 * @param warnings to log at startup
 */
public record SecurityConfig(
        TlsRules client, TlsRules peer, TokenFlags tokens, int bcryptCost, List<String> warnings) {
    private static final int LEAST_COST = 4;
    private static final int MOST_COST = 31;

    /**
 * The loaded TLS contexts and authenticator.
 */
    public record Opened(PortTls client, PortTls peer, Logins logins) {}

    /** Reads the flags of a node with this data dir. */
    public static SecurityConfig of(Settings settings, Path data) throws ConfigFailure {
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
        if (cost < LEAST_COST || cost > MOST_COST) {
            cost = Passwords.USUAL_COST;
            warnings.add(
                    "--bcrypt-cost must be from %d to %d: using %d"
                            .formatted(LEAST_COST, MOST_COST, cost));
        }
        var clientRules = client.rules(data);
        for (var suite : clientRules.suites().disabled()) {
            warnings.add("--cipher-suites: " + suite + " is not offered: Java disables it");
        }
        return new SecurityConfig(
                clientRules, peer.rules(data), tokens, (int) cost, List.copyOf(warnings));
    }

    /**
 * Reads all files, for a node that listens on these URLs.
 * @throws IOException whose message names the file and the fix
 */
    public Opened open(UrlSet clients, UrlSet peers, Time time) throws IOException {
        try {
            var logins =
                    new Logins(new Passwords(new SecureRandom(), bcryptCost), tokens.open(time));
            return new Opened(PortTls.open(client, clients), PortTls.open(peer, peers), logins);
        } catch (UnusableFile e) {
            throw new IOException(e.getMessage());
        }
    }
}
