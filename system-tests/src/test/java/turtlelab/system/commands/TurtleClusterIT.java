package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.drivers.exec.FileTree;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.junit.TurtleCluster;
import turtlelab.labctl.client.NodeClient;

/** The JUnit extension, on this checkout's labctl. */
class TurtleClusterIT {
    static {
        System.setProperty(
                "turtlelab.labctl", BuiltPrograms.program("labctl/bin/labctl").toString());
    }

    @RegisterExtension
    static final TurtleCluster CLUSTER = TurtleCluster.of(3);

    private static NodeClient client(URI endpoint) {
        return new NodeClient(endpoint.toString(), TestTimeouts.ofSeconds(10));
    }

    @Test
    void aKilledNodeComesBackOnItsPortWithItsData() {
        var leader = CLUSTER.leader();
        var node = client(CLUSTER.endpoints().get(CLUSTER.nodes().indexOf(leader)));
        assertThat(node.status().toOptional().orElseThrow().isLeader()).isTrue();
        var keys = node;
        assertThat(keys.put("plan", "gold").toOptional()).isPresent();

        CLUSTER.kill(leader);
        assertThat(node.health().toOptional()).isEmpty();
        CLUSTER.restart(leader);

        assertThat(keys.get(RangeQuery.of("plan")).toOptional()).contains(Optional.of("gold"));
    }

    @Test
    void aFaultLastsUntilItIsHealed() {
        var node = client(CLUSTER.endpoints().getFirst());

        CLUSTER.inject("isolate turtle1");
        assertThat(node.health().toOptional()).isEmpty();
        CLUSTER.heal();

        assertThat(node.health().toOptional()).isPresent();
        assertThatThrownBy(() -> CLUSTER.inject("explode all")).hasMessageContaining("explode");
    }

    @Test
    void aFaultOfANamedClientSparesTheOthers() {
        var own = CLUSTER.endpoints("app").getFirst();
        var app = new NodeClient(own.toString(), Duration.ofSeconds(1));

        CLUSTER.inject("isolate app");

        assertThat(app.health().toOptional()).isEmpty();
        assertThat(client(CLUSTER.endpoints("other").getFirst()).health().toOptional())
                .isPresent();
        CLUSTER.heal();
        assertThat(client(own).health().toOptional()).isPresent();
        CLUSTER.inject("delay all 1ms --clients");
        assertThatThrownBy(() -> CLUSTER.endpoints("leader")).hasMessageContaining("cannot name a client");
    }

    @Test
    void aFailedTestKeepsLogsAndItsTimeline(TestInfo test) throws Exception {
        var reports = Path.of("target/turtlelab");
        FileTree.remove(reports);
        CLUSTER.inject("delay turtle2 1ms");
        var watcher = new GatewayCluster(
                List.of(CLUSTER.endpoints("watcher").getFirst().toString()), TestTimeouts.ofSeconds(60));
        try (var watch = new AllKeysWatch(watcher, 0)) {
            assertThat(watch.next()).isEmpty();
            CLUSTER.inject("break-watches watcher --change-keys config/");
        }
        var answers = Map.of(
                "getExecutionException",
                Optional.of(new AssertionError()),
                "getRequiredTestClass",
                getClass(),
                "getRequiredTestMethod",
                test.getTestMethod().orElseThrow(),
                "getUniqueId",
                "id");

        CLUSTER.afterEach((ExtensionContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ExtensionContext.class},
                (_, method, _) -> answers.get(method.getName())));

        var folder = reports.resolve("TurtleClusterIT.aFailedTestKeepsLogsAndItsTimeline-00000d1b");
        assertThat(folder.resolve("turtle3.log")).content().contains("listening for");
        assertThat(folder.resolve("fault-timeline.txt")).content().contains("delay turtle2 1ms");
        assertThat(folder.resolve("explanation.txt"))
                .content()
                .contains("watcher did not recover from `break-watches watcher", "never received or read 6 changes");
        assertThat(folder.resolve("timeline.txt")).content().contains("watch * from now: created");
    }

    @Test
    void anotherJvmGetsOtherAddressesAndLeavesNothingWhenKilled(@TempDir Path folder) throws Exception {
        var lab = new CommandLineLab(folder);
        lab.export("CLASSPATH", System.getProperty("java.class.path"));
        var script = "exec %s/bin/java -XX:TieredStopAtLevel=1 -Dturtlelab.labctl=labctl -Djava.io.tmpdir=. '%s'";
        var other =
                lab.startScript(script.formatted(System.getProperty("java.home"), OtherJvm.class.getName()), "output");
        Path temporary;
        try {
            lab.awaitOutput("}\n");
            var variables = Json.read(lab.output());
            temporary = Path.of(variables.path("LAB_DIR").asText());
            assertThat(temporary).isDirectory();
            assertThat(URI.create(variables.path("ETCDCTL_ENDPOINTS").asText())).isNotIn(CLUSTER.endpoints());
        } finally {
            other.destroyForcibly();
        }

        eventually("its lab is deleted", () -> !Files.exists(temporary));
    }

    /** Starts a cluster as JUnit would, and waits to be killed. */
    static final class OtherJvm {
        static void main() throws IOException {
            var cluster = TurtleCluster.of(1);
            cluster.beforeAll((ExtensionContext) Proxy.newProxyInstance(
                    OtherJvm.class.getClassLoader(), new Class<?>[] {ExtensionContext.class}, (_, _, _) -> "id"));
            System.out.println(Json.write(cluster.environment()));
            var _ = System.in.read();
        }

        private OtherJvm() {}
    }
}
