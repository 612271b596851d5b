package turtlelab.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.http.SimpleHttp;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;

/** Tests that the output of {@code labctl config --format} starts the node, on both engines. */
class PrintedConfigIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);
    private static final Map<String, String> STARTS = Map.of(
            "yaml", "exec \"$0\" --config-file \"$1\"",
            "env", "set -a; . \"$1\"; exec \"$0\"",
            "flags", "eval \"exec \\\"\\$0\\\" $(cat \"$1\")\"");

    @TempDir
    Path folder;

    @Test
    @Tag(LongTags.EXTENDED)
    void eachFormatStartsTurtled() throws Exception {
        startFromEachFormat(Engine.TURTLED);
    }

    @Test
    @NeedsEtcd
    void eachFormatStartsEtcd() throws Exception {
        startFromEachFormat(Engine.ETCD);
    }

    private void startFromEachFormat(Engine engine) throws Exception {
        var host = TestNetwork.allocate().address(2);
        Files.writeString(folder.resolve("lab.yaml"), """
                settings: { grpc-keepalive-timeout: 9s, max-txn-ops: 1, log-outputs: stderr }
                nodes: [{ name: turtle1, local: %s, vm: 10.0.0.2 }]
                """.formatted(host));
        var url = "http://" + host + ":2379";
        var program =
                ProgramLocator.ofThisMachine(System.getenv()).daemon(engine).toString();
        for (var start : STARTS.entrySet()) {
            var file = printed(start.getKey());
            var command = List.of("sh", "-c", start.getValue(), program, file.toString());
            try (var node = ServerProcess.start(folder.resolve("log"), Map.of(), command)) {
                node.awaitHealthy(url);
                assertThat(body(SimpleHttp.Request.get(url + "/v2/members"))).contains("turtle1");
                var two = "{\"compare\":[{\"key\":\"YQ==\"},{\"key\":\"Yg==\"}]}";
                assertThat(body(SimpleHttp.Request.postJson(url + "/v3/kv/txn", two)))
                        .contains("too many operations");
            }
        }
    }

    private Path printed(String format) throws Exception {
        var file = folder.resolve("printed");
        var program = BuiltPrograms.program("labctl/bin/labctl").toString();
        var labctl = new ProcessBuilder(program, "config", "--format", format)
                .directory(folder.toFile())
                .redirectOutput(file.toFile())
                .start();
        assertThat(labctl.waitFor(TIMEOUT)).isTrue();
        assertThat(labctl.exitValue()).isZero();
        return file;
    }

    private static String body(SimpleHttp.Request request) throws Exception {
        return SimpleHttp.send(request, TIMEOUT).body();
    }
}
