package turtlelab.system.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.SingleMember;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * A differential test of stdout, stderr and exit code over the command lines in {@code
 * differential.txt} and {@code differential-3.5.txt}. {@code differential.said} holds what etcdctl
 * 3.5.30 prints on turtled; {@code -Detcdctl.record=true} regenerates it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DifferentialIT {

    private static final Pattern GRANT = Pattern.compile("lease (\\p{XDigit}{16}) granted");
    private static final Path GOLDEN_FILE = Path.of("src/test/resources/turtlelab/system/etcdctl/differential.said");

    private static final List<EtcdctlCase> LINES = EtcdctlCase.read("differential.txt");
    private static final List<EtcdctlCase> ALL_LINES = Stream.concat(
                    LINES.stream(), EtcdctlCase.read("differential-3.5.txt").stream())
            .toList();

    @TempDir
    Path folder;

    /** An etcdctl. */
    private interface Program {
        EtcdctlResult run(Map<String, String> environment, String input, List<String> words)
                throws InterruptedException;
    }

    @Test
    @Order(1)
    @Tag(LongTags.ETCD_35)
    void upstreamMatchesTheGoldenFile() throws Exception {
        boolean records = Boolean.getBoolean("etcdctl.record");
        var output = onTurtled(ALL_LINES, DifferentialIT::runEtcdctl35);
        if (records) {
            output.write(GOLDEN_FILE);
        }
        assertOriginal(output);
    }

    @Test
    void ourEtcdctlOnTurtledMatchesUpstream() throws Exception {
        assertOriginal(onTurtled(ALL_LINES, EtcdctlResult::ours));
    }

    @Test
    @NeedsEtcd
    void debiansEtcdctlPrintsTheSameOnBothEngines() throws Exception {
        var expected = onEtcd(RealComponents.etcd(), LINES, EtcdctlResult::debians);
        assertThat(onTurtled(LINES, EtcdctlResult::debians).differencesFrom(expected))
                .isEmpty();
    }

    @Test
    @Tag(LongTags.ETCD_35)
    void ourEtcdctlOnEtcdMatchesUpstream() throws Exception {
        var etcd = RealComponents.etcd35().resolve("etcd").toString();
        var expected = onEtcd(etcd, ALL_LINES, DifferentialIT::runEtcdctl35);
        assertThat(onEtcd(etcd, ALL_LINES, EtcdctlResult::ours).differencesFrom(expected))
                .isEmpty();
    }

    private static EtcdctlResult runEtcdctl35(Map<String, String> environment, String input, List<String> words)
            throws InterruptedException {
        return EtcdctlResult.of(
                RealComponents.etcd35().resolve("etcdctl").toString(), environment, input, words, UTF_8);
    }

    @Test
    void turtledReportsTheAuthRevisionLikeNewerEtcd() throws InterruptedException {
        try (var node = SingleMember.startTurtled(folder)) {
            assertThat(output(node, "auth status")).isEqualTo("Authentication Status: false\nAuthRevision: 1\n");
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

    private RecordedOutputs onEtcd(String binary, List<EtcdctlCase> lines, Program program) throws Exception {
        try (var etcd = SingleMember.start(binary, Files.createTempDirectory(folder, "etcd"), "--bcrypt-cost=4")) {
            return new RecordedOutputs(runAll(lines, program, etcd.url()));
        }
    }

    /** Uses a fresh node for each API; the v2 cases come first. */
    private RecordedOutputs onTurtled(List<EtcdctlCase> all, Program program) throws Exception {
        var output = new ArrayList<String>();
        for (var api : List.of("2", "3")) {
            var lines = all.stream().filter(it -> it.api().equals(api)).toList();
            try (var node = SingleMember.startTurtled(Files.createTempDirectory(folder, "turtled"))) {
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
