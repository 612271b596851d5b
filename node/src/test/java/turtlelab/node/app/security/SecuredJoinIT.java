package turtlelab.node.app.security;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;
import static turtlelab.node.app.security.TlsClusterFixture.url;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.node.app.TestNode;

/** Joining and automatic clustering with client certificates on all ports, and with users. */
@StartsCluster
class SecuredJoinIT {
    private static final String LOGIN = "--join-user=root:password-of-root";

    @TempDir
    Path folder;

    @Test
    void aNodeJoinsWithALoginAndIsToldWhatIsMissingWithout() throws Exception {
        try (var lab = new TlsClusterFixture(folder)) {
            var first = lab.node(1);
            lab.start(first, "", "--advertise-client-urls=" + url(first, 2379));
            var root = TlsClusterFixture.plain(first).setUpAuth();
            var second = lab.node(2);
            var flags = new ArrayList<>(List.of("--seeds=" + url(first, 2379), "--join-strategy=add"));

            assertThatThrownBy(() -> second.start("", flags.toArray(String[]::new)))
                    .hasMessageContainingAll("x509", "check its certificates and login");
            flags.addAll(clientCertificate(lab));
            assertThatThrownBy(() -> lab.start(second, "", flags.toArray(String[]::new)))
                    .hasMessageContainingAll("user name is empty", "check its certificates and login");
            flags.add(LOGIN);
            lab.start(second, "", flags.toArray(String[]::new));

            awaitTwoVoters(root);
        }
    }

    @Test
    void anAutomaticClusterGrowsAfterAuthenticationIsEnabled() throws Exception {
        try (var lab = new TlsClusterFixture(folder);
                var _ = host(lab, lab.node(1), "--ideal-cluster-size=2")) {
            var root = TlsClusterFixture.client(lab.node(1), lab.authority.issue(""))
                    .setUpAuth();

            try (var _ = host(lab, lab.node(2), "--seeds=" + url(lab.node(1), 2379))) {
                awaitTwoVoters(root);
            }
        }
    }

    private static void awaitTwoVoters(AuthTestClient root) {
        eventually(
                "the cluster has two voters",
                () -> Json.read(root.post("cluster/member/list", "{}")),
                it -> it.findValues("name").size() == 2
                        && it.findValues("isLearner").isEmpty());
    }

    private static List<String> clientCertificate(TlsClusterFixture lab) {
        var files = lab.authority.issue("");
        return List.of("--client-cert-file=" + files.certificate(), "--client-key-file=" + files.key());
    }

    private ServerProcess host(TlsClusterFixture lab, TestNode node, String role) throws IOException {
        var flags = lab.flags(
                node,
                lab.authority.issue("host", node.host(), "127.0.0.1"),
                role,
                LOGIN,
                "--hostname=" + node.host(),
                "--data-dir=" + node.directory(),
                "--client-urls=" + url(node, 2379),
                "--server-urls=" + url(node, 2380));
        flags.addAll(clientCertificate(lab));
        return ServerProcess.startTurtled(folder.resolve(node.host() + ".log"), Map.of(), flags);
    }
}
