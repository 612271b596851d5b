package turtlelab.labctl.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.ctl.OwnNode;
import turtlelab.ctl.stage.EtcdProcess;
import turtlelab.drivers.Drivers;
import turtlelab.join.base.Http;
import turtlelab.join.base.Thorough;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.stage.Called;

/** What {@code labctl config --format} prints starts that node, on both engines. */
class PrintedConfigTest {

    private static final int NET = 151;
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Map<String, String> STARTS =
            Map.of(
                    "yaml", "exec \"$0\" --config-file \"$1\"",
                    "env", "set -a; . \"$1\"; exec \"$0\"",
                    "flags", "eval \"exec \\\"\\$0\\\" $(cat \"$1\")\"");

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ETCD", "TURTLED"})
    void eachFormatStartsIt(Engine engine) throws Exception {
        Thorough.only("it starts six processes");
        assumeTrue(engine == Engine.ETCD ? EtcdProcess.isInstalled() : OwnNode.isBuilt());
        int net = engine == Engine.ETCD ? NET : NET + 1;
        var host = "127.2.%d.2".formatted(net);
        Files.writeString(
                folder.resolve("lab.yaml"),
                """
                settings: { grpc-keepalive-timeout: 9s, max-txn-ops: 1, log-outputs: stderr }
                nodes: [{ name: turtle1, local: %s, vm: 10.0.0.2 }]
                """
                        .formatted(host));
        var program = Programs.ofThisMachine(System.getenv()).daemon(engine).toString();
        for (var start : STARTS.entrySet()) {
            var driver = Drivers.open("local", folder.resolve(".lab"));
            var printed = Called.labctl(folder, driver, "config", "--format", start.getKey());
            var file = Files.writeString(folder.resolve("printed"), printed.out());
            var command = List.of("sh", "-c", start.getValue(), program, file.toString());
            var quick = Map.of("TURTLE_BUILD", "never", "TURTLED_BRIEF", "yes");
            try (var node = EtcdProcess.run(command, quick, folder.resolve("log"), host)) {
                assertThat(node.isHealthyWithin(60)).as(node::output).isTrue();
                assertThat(body(Http.Request.get(node.clientUrl() + "/v2/members")))
                        .contains("turtle1");
                var two = "{\"compare\":[{\"key\":\"YQ==\"},{\"key\":\"Yg==\"}]}";
                assertThat(body(Http.Request.postJson(node.clientUrl() + "/v3/kv/txn", two)))
                        .contains("too many operations");
            }
        }
    }

    private static String body(Http.Request request) throws Exception {
        return Http.send(request, LIMIT).body();
    }
}
