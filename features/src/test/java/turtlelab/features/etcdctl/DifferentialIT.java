package turtlelab.features.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.ctl.Ran;
import turtlelab.ctl.RealEtcd;
import turtlelab.join.base.Thorough;

/**
 * The command lines of {@code differential.txt} by Debian's etcdctl and by ours, each on a fresh
 * etcd and on a fresh turtled of its own: stdout, stderr and exit code must be equal. Whoever knows
 * the original shall not notice at which of the four he sits.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DifferentialIT {

    private static final Pattern GRANT = Pattern.compile("lease (\\p{XDigit}{16}) granted");
    private static final Duration LIMIT = Duration.ofMinutes(20);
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

    /** What Debian's etcdctl says at the real etcd. */
    private Future<List<String>> original;

    @BeforeAll
    void askTheOriginals(@TempDir Path data) {
        var reason = "etcd and etcdctl are not installed: no comparison with the original";
        if (!RealEtcd.isInstalled()) System.err.println("skipped: " + reason);
        assumeTrue(RealEtcd.isInstalled(), reason);
        var asking = new FutureTask<>(() -> onEtcd(data, Ran::debians));
        Thread.ofPlatform().daemon().name("originals").start(asking);
        original = asking;
    }

    @Test
    void ourEtcdctlAtTurtledSaysWhatTheOriginalsSay() throws Exception {
        assertOriginal(onTurtled(Ran::ours));
    }

    @Test
    void soDoesDebiansEtcdctlAtTurtled() throws Exception {
        Thorough.only(MIXED);
        assertOriginal(onTurtled(Ran::debians));
    }

    @Test
    void soDoesOurEtcdctlAtEtcd() throws Exception {
        Thorough.only(MIXED);
        assertOriginal(onEtcd(folder, Ran::ours));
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

    private void assertOriginal(List<String> actual) throws Exception {
        var expected = original.get(LIMIT.toMinutes(), TimeUnit.MINUTES);
        var differences = new ArrayList<String>();
        for (int i = 0; i < LINES.size(); i++) {
            if (!actual.get(i).equals(expected.get(i))) {
                differences.add(
                        "%s %s says %s instead of %s"
                                .formatted(
                                        LINES.get(i).api(),
                                        LINES.get(i).words(),
                                        inOneLine(actual.get(i)),
                                        inOneLine(expected.get(i))));
            }
        }
        assertThat(differences).isEmpty();
    }

    /** What a long report is cut to still names the command. */
    private static String inOneLine(String shown) {
        return "«" + shown.strip().replace("\n", "⏎") + "»";
    }

    private static List<String> onEtcd(Path data, Program program) throws Exception {
        try (var etcd = RealEtcd.start(data)) {
            return play(LINES, program, etcd.url());
        }
    }

    /** A fresh node for each API; the lines of v2 stand first. */
    private List<String> onTurtled(Program program) throws Exception {
        var said = new ArrayList<String>();
        for (var lines : List.of(V2, V3)) {
            try (var node = OwnNode.start(Files.createTempDirectory(folder, "turtled"))) {
                said.addAll(play(lines, program, node.url()));
            }
        }
        return said;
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
            shown.add(line.shown(ran));
        }
        return shown;
    }
}
