package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.differential.OracleServer;
import turtlelab.node.http.v2.HttpScript;
import turtlelab.node.http.v2.HttpScript.Engine;
import turtlelab.node.http.v2.RawHttp;

/**
 * Runs the same HTTP scripts against a fresh node and a fresh etcd: each response must match the
 * script, including indexes and error bodies. Where the two differ on purpose the script holds both
 * responses and the reason. {@code -Dv2.record=true} writes both responses into {@code target}, for
 * review before they go into a script.
 */
final class V2DifferentialIT {
    private static final List<String> SCRIPTS =
            List.of("keys", "parameters", "forms", "paths", "members", "stats", "auth", "waiting", "odd", "different");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @FieldSource("SCRIPTS")
    void aNodeRespondsAsAFreshEtcdDid(String name) throws Exception {
        var script = HttpScript.named(name);
        if (Boolean.getBoolean("v2.record")) {
            Files.writeString(Path.of("target", name + ".turtled"), onTurtled(script));
            Files.writeString(Path.of("target", name + ".etcd"), onEtcd(script));
            return;
        }
        assertThat(onTurtled(script)).isEqualTo(script.expected(Engine.TURTLED));
    }

    @ParameterizedTest
    @FieldSource("SCRIPTS")
    @NeedsEtcd
    void aFreshEtcdStillMatchesTheScript(String name) throws Exception {
        var script = HttpScript.named(name);
        assertThat(onEtcd(script)).isEqualTo(script.expected(Engine.ETCD));
    }

    @Test
    void theScriptsAreLongAndEveryDifferenceHasItsReason() throws Exception {
        int requests = 0;
        for (var name : SCRIPTS) {
            for (var block : HttpScript.named(name).blocks()) {
                requests++;
                assertThat(block.ours().isPresent() && block.why().isBlank())
                        .as("%s differs without a reason", block.request())
                        .isFalse();
            }
        }
        assertThat(requests).isGreaterThan(350);
    }

    private String onTurtled(HttpScript script) throws Exception {
        var turtle = new TestNode(folder, TestNetwork.allocate(), 1);
        // Uses etcd's default names and addresses, so that the IDs are the same.
        var flags = new String[] {
            "--name=default",
            "--bcrypt-cost=4",
            "--initial-advertise-peer-urls=http://localhost:2380",
            "--advertise-client-urls=http://localhost:2379"
        };
        try (var node = turtle.start("default=http://localhost:2380", flags)) {
            var http = new RawHttp(new InetSocketAddress(turtle.host(), 2379));
            http.awaitFreshStart();
            node.awaitHealth();
            return script.play(http);
        }
    }

    private String onEtcd(HttpScript script) throws Exception {
        try (var etcd = OracleServer.startEtcd(Files.createDirectory(folder.resolve("etcd")))) {
            return script.play(new RawHttp(etcd.address()));
        }
    }
}
