package turtlelab.features.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.SingleMember;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * A differential test that runs {@code differential.txt} with Debian's etcdctl and ours, each
 * against a fresh etcd and a fresh turtled. Stdout, stderr and exit code must be equal for all four
 * pairs. {@code differential.said} holds the upstream output; {@code -Detcdctl.record=true}
 * regenerates it with this host's programs.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DifferentialIT {

    private static final Pattern GRANT = Pattern.compile("lease (\\p{XDigit}{16}) granted");
    private static final Path GOLDEN_FILE =
            Path.of("src/test/resources/turtlelab/features/etcdctl/differential.said");

    private static final List<EtcdctlCase> LINES = EtcdctlCase.read("differential.txt");
    private static final List<EtcdctlCase> V2 =
            LINES.stream().filter(it -> it.api().equals("2")).toList();
    private static final List<EtcdctlCase> V3 = LINES.subList(V2.size(), LINES.size());

    @TempDir Path folder;

    /** An etcdctl. */
    private interface Program {
        EtcdctlResult run(Map<String, String> environment, String input, List<String> words)
                throws InterruptedException;
    }

    @Test
    @Order(1)
    @NeedsEtcd
    void upstreamMatchesTheGoldenFile() throws Exception {
        boolean records = Boolean.getBoolean("etcdctl.record");
        var output = onEtcd(EtcdctlResult::debians);
        if (records) {
            output.write(GOLDEN_FILE);
        }
        assertOriginal(output);
    }

    @Test
    void ourEtcdctlOnTurtledMatchesUpstream() throws Exception {
        assertOriginal(onTurtled(EtcdctlResult::ours));
    }

    @Test
    @NeedsEtcd
    void debiansEtcdctlOnTurtledMatchesUpstream() throws Exception {
        assertOriginal(onTurtled(EtcdctlResult::debians));
    }

    @Test
    @NeedsEtcd
    void ourEtcdctlOnEtcdMatchesUpstream() throws Exception {
        assertOriginal(onEtcd(EtcdctlResult::ours));
    }

    @Test
    void turtledReportsTheAuthRevisionLikeNewerEtcd() throws InterruptedException {
        try (var node = SingleMember.startTurtled(folder)) {
            assertThat(output(node, "auth status"))
                    .isEqualTo("Authentication Status: false\nAuthRevision: 1\n");
            output(node, "user add root:pw");
            output(node, "auth enable");
            assertThat(output(node, "auth status --user root:pw -w json"))
                    .endsWith("},\"enabled\":true,\"authRevision\":4}\n");
        }
    }

    private static String output(SingleMember node, String line) {
        var words = line + " --command-timeout 60s --endpoints " + node.url();
        return EtcdctlResult.ours(Map.of(), words.split(" ")).out();
    }

    private static void assertOriginal(RecordedOutputs actual) throws IOException {
        assertThat(actual.differencesFrom(RecordedOutputs.read(GOLDEN_FILE)))
                .as("after a change of the command lines, -Detcdctl.record=true")
                .isEmpty();
    }

    private RecordedOutputs onEtcd(Program program) throws Exception {
        try (var etcd = SingleMember.startEtcd(folder)) {
            return new RecordedOutputs(runAll(LINES, program, etcd.url()));
        }
    }

    /** Uses a fresh node for each API; the v2 cases come first. */
    private RecordedOutputs onTurtled(Program program) throws Exception {
        var output = new ArrayList<String>();
        for (var lines : List.of(V2, V3)) {
            try (var node =
                    SingleMember.startTurtled(Files.createTempDirectory(folder, "turtled"))) {
                output.addAll(runAll(lines, program, node.url()));
            }
        }
        return new RecordedOutputs(output);
    }

    private static List<String> runAll(List<EtcdctlCase> lines, Program program, String url)
            throws InterruptedException {
        var lease = "none";
        var shown = new ArrayList<String>();
        for (var line : lines) {
            var words = line.argsAt(url, lease);
            var etcdctlResult = program.run(line.environmentAt(url), line.input(), words);
            var grant = GRANT.matcher(etcdctlResult.out());
            lease = grant.find() ? grant.group(1) : lease;
            shown.add(RecordedOutputs.block(line, line.comparedText(etcdctlResult)));
        }
        return shown;
    }
}
