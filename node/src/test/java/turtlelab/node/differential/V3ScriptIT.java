package turtlelab.node.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.common.fixture.RealComponents;

/**
 * Runs the same scripts against a node and real etcd, over gRPC, the JSON gateway and etcdctl. The
 * scripts hold etcd's responses; {@code -Dv3.record=true} records them again from the installed
 * etcd. Review the diff before you commit it.
 */
class V3ScriptIT {
    private static final List<String> SCRIPTS = List.of(
            "kv", "txn", "watch", "lease", "queue", "gateway", "upkeep", "members", "cli", "corners", "json", "rare");

    private static final String NOT_COMPARED = "(not compared)";

    /** The gateway of etcd 3.5 leaves requests of the other two scripts without a response. */
    static final List<String> SCRIPTS_FOR_3_5 = SCRIPTS.stream()
            .filter(it -> !List.of("gateway", "json").contains(it))
            .toList();

    @ParameterizedTest
    @FieldSource("SCRIPTS")
    @NeedsProgram("etcdctl")
    void aWholeNodeAnswersAsEtcdDid(String name, @TempDir Path folder) throws Exception {
        var script = OracleScript.parse(read(name));
        try (var node = OracleServer.startNode(folder);
                var scriptRunner = new OracleScriptRunner(node)) {
            assertThat(script.mismatches(script.play(scriptRunner, false), false))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @FieldSource("SCRIPTS")
    @NeedsEtcd
    void aRealEtcdStillAnswersSo(String name, @TempDir Path folder) throws Exception {
        boolean records = Boolean.getBoolean("v3.record");
        var text = read(name);
        var script = OracleScript.parse(text);
        try (var etcd = OracleServer.startEtcd(folder);
                var scriptRunner = new OracleScriptRunner(etcd)) {
            var played = script.play(withOneDeadlineError(scriptRunner), true);
            if (records) {
                Files.writeString(file(name), OracleScript.recorded(text, played));
                return;
            }
            assertThat(script.mismatches(played, true)).isEmpty();
        }
    }

    /** etcd's server and gateway race to report a stream's deadline; the gateway usually wins. */
    private static OracleScript.Responder withOneDeadlineError(OracleScriptRunner runner) {
        var error =
                "\"grpc_code\":%d,\"http_code\":%d,\"message\":\"context deadline exceeded\",\"http_status\":\"%s\"";
        return request -> runner.response(request)
                .replace(error.formatted(2, 500, "Internal Server Error"), error.formatted(4, 504, "Gateway Timeout"));
    }

    /** The files in {@code 3.5} hold each response of etcd 3.5 that is neither ours nor 3.4's. */
    @ParameterizedTest
    @FieldSource("SCRIPTS_FOR_3_5")
    @Tag(LongTags.ETCD_35)
    void etcd35DiffersOnlyAsRecorded(String name, @TempDir Path folder) throws Exception {
        var program = RealComponents.etcd35().resolve("etcd");
        var script = OracleScript.parse(read(name));
        try (var etcd = OracleServer.start(program.toString(), folder);
                var scriptRunner = new OracleScriptRunner(etcd)) {
            var played = script.play(withoutGateway(scriptRunner), true);
            assertThat(script.wrongReasons(played)).allMatch(it -> it.contains(NOT_COMPARED));
            var differing = script.unknownResponses(played).stream()
                    .filter(it -> !it.contains(NOT_COMPARED))
                    .collect(Collectors.joining("\n"));
            if (Boolean.getBoolean("v3.record")) {
                Files.writeString(file("3.5/" + name), differing);
            }
            assertThat(differing).isEqualTo(read("3.5/" + name));
        }
    }

    /**
     * Debian's build of 3.5 has another gateway library than etcd's release, and its {@code
     * Observe} sends nothing. HTTP requests are still sent, since later responses depend on their
     * writes.
     */
    private static OracleScript.Responder withoutGateway(OracleScriptRunner runner) {
        var streams = new HashMap<String, String>();
        return request -> {
            var words = request.getFirst().split(" ", 4);
            if (words[0].equals("open")) {
                streams.put(words[1], words[2]);
            }
            var target = words[0].matches("open|talk|close") ? streams.getOrDefault(words[1], "") : words[1];
            if (target.equals("Election/Observe")) {
                return NOT_COMPARED;
            }
            var response = runner.response(request);
            return target.startsWith("/") ? NOT_COMPARED : response;
        };
    }

    @Test
    void thereAreAtLeastThreeHundredRequests() throws IOException {
        assertThat(blocks()).hasSizeGreaterThan(300);
    }

    @Test
    void everyDifferenceIsDocumented() throws IOException {
        var book = Files.readString(Path.of("../docs/reference/differences-from-etcd.md"));
        var reasons = blocks().stream()
                .flatMap(block -> block.difference().stream())
                .map(OracleScript.Difference::reason)
                .filter(it -> !it.equals(OracleScript.AS_3_5));
        assertThat(reasons).isNotEmpty().allSatisfy(reason -> assertThat(book).contains(reason));
    }

    private static List<OracleScript.Block> blocks() throws IOException {
        var blocks = new ArrayList<OracleScript.Block>();
        for (var name : SCRIPTS) {
            blocks.addAll(OracleScript.parse(read(name)).blocks());
        }
        return blocks;
    }

    private static Path file(String name) {
        return Path.of("src/test/resources/v3", name + ".script");
    }

    private static String read(String name) throws IOException {
        return Files.readString(file(name), StandardCharsets.UTF_8);
    }
}
