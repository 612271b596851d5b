package turtlelab.features.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import turtlelab.ctl.Ran;
import turtlelab.ctl.RealEtcd;
import turtlelab.join.base.Thorough;

/**
 * A differential test that runs {@code differential.txt} with Debian's etcdctl and ours, each against a fresh etcd and a fresh turtled. Stdout, stderr and exit code must be equal for all four pairs. {@code differential.said} holds the upstream output; {@code -Detcdctl.record=true} regenerates it with this host's programs.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DifferentialIT {

    private static final Pattern GRANT = Pattern.compile("lease (\\p{XDigit}{16}) granted");
    private static final Path SAID =
            Path.of("src/test/resources/turtlelab/features/etcdctl/differential.said");
    private static final String MIXED = "a pair of one original and one of ours";

    private static final List<CtlLine> LINES = CtlLine.read("differential.txt");
    private static final List<CtlLine> V2 =
            LINES.stream().filter(it -> it.api().equals("2")).toList();
    private static final List<CtlLine> V3 = LINES.subList(V2.size(), LINES.size());

    @TempDir Path folder;

    /** An etcdctl. */
    private interface Program {
        Ran run(Map<String, String> environment, String input, List<String> words)
                throws InterruptedException;
    }

    @Test
    @Order(1)
    void theOriginalsSayWhatIsRecorded() throws Exception {
        boolean records = Boolean.getBoolean("etcdctl.record");
        if (!records) {
            assumeOriginals("the originals alone");
        }
        var said = onEtcd(Ran::debians);
        if (records) {
            said.write(SAID);
        }
        assertOriginal(said);
    }

    @Test
    void ourEtcdctlAtTurtledSaysWhatTheOriginalsSay() throws Exception {
        assertOriginal(onTurtled(Ran::ours));
    }

    @Test
    void soDoesDebiansEtcdctlAtTurtled() throws Exception {
        assumeOriginals(MIXED);
        assertOriginal(onTurtled(Ran::debians));
    }

    @Test
    void soDoesOurEtcdctlAtEtcd() throws Exception {
        assumeOriginals(MIXED);
        assertOriginal(onEtcd(Ran::ours));
    }

    @Test
    void turtledTellsTheRevisionOfItsAccountsAsLaterEtcdsDo() throws InterruptedException {
        try (var node = OwnNode.start(folder)) {
            assertThat(said(node, "auth status"))
                    .isEqualTo("Authentication Status: false\nAuthRevision: 1\n");
            said(node, "user add root:pw");
            said(node, "auth enable");
            assertThat(said(node, "auth status --user root:pw -w json"))
                    .endsWith("},\"enabled\":true,\"authRevision\":4}\n");
        }
    }

    private static String said(OwnNode node, String line) {
        var words = line + " --command-timeout 60s --endpoints " + node.url();
        return Ran.ours(Map.of(), words.split(" ")).out();
    }

    private static void assumeOriginals(String what) {
        Thorough.only(what);
        var reason = "etcd and etcdctl are not installed: no comparison with the original";
        if (!RealEtcd.isInstalled()) System.err.println("skipped: " + reason);
        assumeTrue(RealEtcd.isInstalled(), reason);
    }

    private static void assertOriginal(Answers actual) throws IOException {
        assertThat(actual.differencesFrom(Answers.read(SAID)))
                .as("after a change of the command lines, -Detcdctl.record=true")
                .isEmpty();
    }

    private Answers onEtcd(Program program) throws Exception {
        try (var etcd = RealEtcd.start(folder)) {
            return new Answers(play(LINES, program, etcd.url()));
        }
    }

    /**
 * Uses a fresh node for each API; the v2 cases come first.
 */
    private Answers onTurtled(Program program) throws Exception {
        var said = new ArrayList<String>();
        for (var lines : List.of(V2, V3)) {
            try (var node = OwnNode.start(Files.createTempDirectory(folder, "turtled"))) {
                said.addAll(play(lines, program, node.url()));
            }
        }
        return new Answers(said);
    }

    private static List<String> play(List<CtlLine> lines, Program program, String url)
            throws InterruptedException {
        var lease = "none";
        var shown = new ArrayList<String>();
        for (var line : lines) {
            var words = line.wordsAt(url, lease);
            var ran = program.run(line.environmentAt(url), line.input(), words);
            var grant = GRANT.matcher(ran.out());
            lease = grant.find() ? grant.group(1) : lease;
            shown.add(Answers.block(line, line.shown(ran)));
        }
        return shown;
    }
}
