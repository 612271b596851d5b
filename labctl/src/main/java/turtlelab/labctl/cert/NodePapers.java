package turtlelab.labctl.cert;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.tls.Holder;
import turtlelab.join.tls.Pem;

/** A node's two certificates, and their copies in the folder {@code tls} beside its settings. */
public record NodePapers(Authority authority, Driver driver, NodeSpec node) {
    private static final int CLIENT_PORT = 2379;

    /**
 * Restricts the folder before a key is written. On a machine the daemon has its own account.
 */
    private static final String MAKE = "umask 077 && mkdir -p \"$0\" && chmod 700 \"$0\"";

    private static final String CLOSE =
            "chmod 600 \"$0\"/*.key && { [ \"$0\" != /etc/turtled/tls ]"
                    + " || chown -R turtled \"$0\"; }";

    public List<Bearer> bearers() {
        return List.of(server(), peer());
    }

    private Bearer server() {
        return new Bearer(node.name() + "-server", "", hosts(Stream.empty()));
    }

    private Bearer peer() {
        return new Bearer(node.name() + "-peer", Bearer.MEMBER, hosts(relay().stream()));
    }

    private List<String> hosts(Stream<String> more) {
        return Stream.concat(
                        Stream.of(
                                address(),
                                node.local(),
                                node.vm(),
                                node.name(),
                                "localhost",
                                "127.0.0.1"),
                        Stream.concat(reached().stream(), more))
                .distinct()
                .toList();
    }

    String address() {
        return driver.place(node).address();
    }

    /**
 * The address that labctl connects to, which differs for a cloud machine once it exists.
 */
    private Optional<String> reached() {
        try {
            return Optional.of(driver.reach(node, CLIENT_PORT).replaceFirst(":\\d+$", ""));
        } catch (LabFailure _) {
            return Optional.empty();
        }
    }

    /**
 * The source address of relayed peers, which their certificates must name. Sends no packet.
 */
    private Optional<String> relay() {
        if (!driver.capabilities().contains(Capability.RELAY)) {
            return Optional.empty();
        }
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address(), CLIENT_PORT));
            return Optional.of(socket.getLocalAddress().getHostAddress());
        } catch (IOException _) { // its network does not exist yet
            return Optional.empty();
        }
    }

    /**
 * Installs the TLS files on a created node, and returns the settings that refer to them.
 */
    public Map<String, String> fit() {
        authority.found();
        for (var bearer : bearers()) {
            authority.provide(bearer, Authority.USUAL_LIFE);
            var holder = new Holder(Pem.certificates(authority.certificate(bearer)).getFirst());
            if (!bearer.hosts().stream().allMatch(holder::isFor)) {
                authority.renew(bearer, Duration.between(Instant.now(), holder.end()));
            }
        }
        deliver();
        var settings = new TreeMap<String, String>();
        name("ETCD_", server(), settings);
        name("ETCD_PEER_", peer(), settings);
        settings.put("ETCD_CLIENT_CRL_FILE", copy(authority.revocations()).toString());
        settings.put("ETCD_PEER_CRL_FILE", copy(authority.revocations()).toString());
        settings.put("ETCD_PEER_CERT_ALLOWED_CN", Bearer.MEMBER);
        return settings;
    }

    private void name(String prefix, Bearer bearer, Map<String, String> settings) {
        settings.put(prefix + "CERT_FILE", copy(authority.certificate(bearer)).toString());
        settings.put(prefix + "KEY_FILE", copy(authority.key(bearer)).toString());
        settings.put(
                prefix + "TRUSTED_CA_FILE", copy(authority.certificate(Authority.SELF)).toString());
        settings.put(prefix + "CLIENT_CERT_AUTH", "true");
    }

    /**
 * Updates each of the node's copies atomically; the daemon uses them for its next connection.
 */
    public void deliver() {
        var files =
                new ArrayList<>(
                        List.of(authority.certificate(Authority.SELF), authority.revocations()));
        bearers()
                .forEach(it -> files.addAll(List.of(authority.key(it), authority.certificate(it))));
        var shell = driver.shell(node);
        shell.expect(Command.of("/bin/sh", "-c", MAKE, folder().toString()));
        files.forEach(it -> shell.write(copy(it), Authority.text(it)));
        shell.expect(Command.of("/bin/sh", "-c", CLOSE, folder().toString()));
    }

    /**
 * Validates the copies on the node.
 */
    public List<Inspection> inspect() {
        return bearers().stream()
                .map(it -> Inspection.of(authority, it, Optional.of(address()), () -> held(it)))
                .toList();
    }

    private List<X509Certificate> held(Bearer bearer) {
        var file = copy(authority.certificate(bearer));
        return Pem.certificates(
                file, driver.shell(node).expect(Command.of("cat", file.toString())));
    }

    private Path copy(Path file) {
        return folder().resolve(authority.folder().relativize(file));
    }

    private Path folder() {
        return driver.place(node).conf().resolveSibling("tls");
    }
}
