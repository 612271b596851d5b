package turtlelab.system.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.SingleMember;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * A differential test of the long-running v2 commands: Debian's etcdctl and ours must print
 * identical output on an etcd and a turtled with the same history.
 */
@NeedsEtcd
class V2WatchIT {

    private static final Map<String, String> V2 = Map.of("ETCDCTL_API", "2");
    private static final int PARALLELISM = 6;

    @TempDir
    Path folder;

    /** A command, and the number of output lines to wait for. */
    private record Line(int lines, String text) {

        static Line of(String text) {
            int blank = text.indexOf(' ');
            return new Line(Integer.parseInt(text.substring(0, blank)), text.substring(blank + 1));
        }

        private List<String> at(String url) {
            var all = new ArrayList<>(List.of("--endpoints", url, "--timeout", "20s"));
            Arrays.stream(text.split(" ", -1)).map(it -> it.replace('~', ' ')).forEach(all::add);
            return all;
        }

        String theirs(String url) throws Exception {
            return shown(StreamingRun.debians(lines, V2, "", at(url)), url);
        }

        String ours(String url) throws Exception {
            return shown(StreamingRun.ours(lines, V2, "", at(url)), url);
        }

        private static String shown(EtcdctlResult result, String url) {
            return result.toString().replace(url, "URL").replaceAll("\\b[0-9a-f]{14,16}\\b", "ID");
        }
    }

    /** The output of the four client and server pairs. */
    private record Outputs(Line line, Future<String> expected, List<Future<String>> others) {

        void compare(SoftAssertions softly) throws Exception {
            for (var other : others) {
                softly.assertThat(other.get()).as(line.text()).isEqualTo(expected.get());
            }
        }
    }

    @Test
    void longRunningCommandsPrintTheSameForAllPairs() throws Exception {
        var softly = new SoftAssertions();
        try (var etcd = SingleMember.startEtcd(Files.createDirectory(folder.resolve("etcd")));
                var node = SingleMember.startTurtled(Files.createDirectory(folder.resolve("turtled")))) {
            write(etcd.url());
            write(node.url());
            compare(softly, etcd.url(), node.url());
        }
        softly.assertAll();
    }

    private static void compare(SoftAssertions softly, String etcd, String turtled) throws Exception {
        try (var threads = Executors.newFixedThreadPool(PARALLELISM)) {
            for (var runPairs : lines().stream()
                    .map(it -> runPairs(it, threads, etcd, turtled))
                    .toList()) {
                runPairs.compare(softly);
            }
        }
    }

    private static Outputs runPairs(Line line, ExecutorService threads, String etcd, String turtled) {
        List<Callable<String>> others =
                List.of(() -> line.ours(turtled), () -> line.ours(etcd), () -> line.theirs(turtled));
        var expected = threads.submit(() -> line.theirs(etcd));
        return new Outputs(
                line,
                expected,
                others.stream()
                        .limit(ThoroughMode.times(1, 3))
                        .map(threads::submit)
                        .toList());
    }

    /** Writes indexes 4 to 9, which follow a fresh member's own writes. */
    private static void write(String url) {
        for (var words : List.of("set w/a 1", "set w/a 2", "set w/b 3", "rm w/a", "set w/c/d 4", "set f 5")) {
            var all = new ArrayList<>(List.of("--endpoints", url, "--timeout", "20s"));
            all.addAll(List.of(words.split(" ", -1)));
            var result = EtcdctlResult.ours(V2, "", all);
            if (result.exitCode() != 0) throw new IllegalStateException(result.toString());
        }
    }

    private static List<Line> lines() throws IOException {
        try (var in = V2WatchIT.class.getResourceAsStream("v2-watching.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
                    .lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("#"))
                    .map(Line::of)
                    .toList();
        }
    }
}
