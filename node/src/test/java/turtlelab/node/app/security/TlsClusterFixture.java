package turtlelab.node.app.security;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.tls.TestCa;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;

/** A fixture of nodes with TLS on all ports, under one CA. Clients may also use plain text. */
final class TlsClusterFixture implements AutoCloseable {
    final TestCa authority;
    private final Path folder;
    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    TlsClusterFixture(Path folder) {
        this.folder = folder;
        this.authority = new TestCa(folder.resolve("certs"));
    }

    TestNode node(int number) {
        var node = running.add(new TestNode(folder, network, number));
        return node.reachedAt(url(node, 2380));
    }

    static String url(TestNode node, int port) {
        return "https://" + node.host() + ":" + port;
    }

    static AuthTestClient plain(TestNode node) {
        return new AuthTestClient(node.clientUrl(), Tls.NONE, "");
    }

    static AuthTestClient client(TestNode node, TlsFiles files) {
        return new AuthTestClient(url(node, 2379), files.read(), "");
    }

    /** Returns the files of its certificate. */
    TlsFiles start(TestNode node, String cluster, String... more) throws Exception {
        var own = authority.issue("root", node.host(), "127.0.0.1");
        node.start(cluster, flags(node, own, more).toArray(String[]::new));
        return own;
    }

    List<String> flags(TestNode node, TlsFiles own, String... more) {
        var flags = new ArrayList<>(List.of(
                "--bcrypt-cost=4",
                "--listen-peer-urls=" + url(node, 2380),
                "--listen-client-urls=" + url(node, 2379) + "," + node.clientUrl(),
                "--listen-metrics-urls=" + url(node, 2381),
                "--client-crl-file=" + authority.crlFile(),
                "--peer-crl-file=" + authority.crlFile()));
        for (var side : List.of("--", "--peer-")) {
            flags.addAll(List.of(
                    side + "cert-file=" + own.certificate(),
                    side + "key-file=" + own.key(),
                    side + "trusted-ca-file=" + own.caFile(),
                    side + "client-cert-auth"));
        }
        flags.addAll(List.of(more));
        return flags;
    }

    @Override
    public void close() throws Exception {
        running.close();
    }
}
