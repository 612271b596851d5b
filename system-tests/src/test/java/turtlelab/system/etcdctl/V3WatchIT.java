package turtlelab.system.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.SingleMember;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * A differential test of the watches in {@code watching.txt}: Debian's etcdctl and ours must have
 * identical output and exit codes on one real etcd.
 */
@NeedsEtcd
class V3WatchIT {

    private static final Map<String, String> V3 = Map.of("ETCDCTL_API", "3");
    private static final Pattern LINE = Pattern.compile("([he\\d]+) (.*)");

    private static final int PARALLELISM = 6;

    @TempDir
    Path folder;

    /** A watch, and the number of output lines to wait for; {@code h}: help on stdout. */
    private record Line(String lines, Map<String, String> environment, List<String> args, String input) {

        static Line of(String text) {
            var parts = LINE.matcher(text);
            if (!parts.matches()) throw new IllegalArgumentException(text);
            var halves = parts.group(2).split(" << ", 2);
            var environment = new TreeMap<>(V3);
            var args = new ArrayList<String>();
            for (var word : halves[0].split(" ", -1)) {
                var variable = word.split("=", 2);
                if (args.isEmpty() && word.startsWith("ETCDCTL_")) {
                    environment.put(variable[0], variable[1]);
                } else {
                    args.add(word.equals("''") ? "" : word.replace('~', ' '));
                }
            }
            var input = halves.length < 2 ? "" : halves[1].replace("\\n", "\n");
            return new Line(parts.group(1), environment, args, input);
        }

        List<String> at(String url) {
            var all = new ArrayList<>(List.of("--endpoints", url));
            all.addAll(args);
            return all;
        }

        int count() {
            return lines.matches("[he]") ? 0 : Integer.parseInt(lines);
        }

        EtcdctlResult seen(EtcdctlResult result) {
            return lines.equals("h") ? new EtcdctlResult(result.exitCode(), "help", result.err()) : result;
        }
    }

    /** The results of both clients. */
    private record Results(String line, EtcdctlResult theirs, EtcdctlResult ours) {
        static Results of(Line line, String etcd, String watched) throws Exception {
            var theirs = StreamingRun.debians(line.count(), line.environment(), line.input(), line.at(etcd));
            var ours = StreamingRun.ours(line.count(), line.environment(), line.input(), line.at(watched));
            return new Results(line.toString(), line.seen(theirs), line.seen(ours));
        }
    }

    @Test
    void ourWatchesMatchUpstream() throws Exception {
        try (var etcd = SingleMember.startEtcd(folder)) {
            write(etcd.url());
            compare(etcd.url(), etcd.url());
        }
    }

    @Test
    void watchesMatchOnTurtled() throws Exception {
        try (var etcd = SingleMember.startEtcd(Files.createDirectory(folder.resolve("etcd")));
                var own = SingleMember.startTurtled(Files.createDirectory(folder.resolve("own")))) {
            write(etcd.url());
            write(own.url());
            compare(etcd.url(), own.url());
        }
    }

    /** Order is guaranteed within each watch, not between them. */
    @Test
    void twoWatchesOnOneStreamAreEachOrdered() throws Exception {
        try (var etcd = SingleMember.startEtcd(folder)) {
            write(etcd.url());
            var of = List.of("--endpoints", etcd.url(), "watch");
            var ofA = events(StreamingRun.debians(12, V3, "", and(of, "a", "--rev", "4")));
            var ofAb = events(StreamingRun.debians(6, V3, "", and(of, "ab", "--rev", "4")));
            assertThat(ofA).hasSize(4);
            assertThat(ofAb).hasSize(2);
            var both = "watch a --rev 4\nwatch ab --rev 4\n";
            var told = events(StreamingRun.ours(18, V3, both, and(of, "-i")));
            assertThat(told).hasSize(6);
            assertThat(told.stream().filter(ofA::contains)).containsExactlyElementsOf(ofA);
            assertThat(told.stream().filter(ofAb::contains)).containsExactlyElementsOf(ofAb);
        }
    }

    private static List<String> and(List<String> args, String... more) {
        var all = new ArrayList<>(args);
        all.addAll(List.of(more));
        return all;
    }

    /** Three lines each: what happened, the key, its value. */
    private static List<String> events(EtcdctlResult result) {
        var lines = result.out().split("\n", -1);
        var events = new ArrayList<String>();
        for (int i = 0; i + 2 < lines.length; i += 3) {
            events.add(lines[i] + " " + lines[i + 1] + " " + lines[i + 2]);
        }
        return events;
    }

    private static void compare(String theirs, String ours) throws Exception {
        boolean isEtcd = theirs.equals(ours);
        var softly = new SoftAssertions();
        try (var threads = Executors.newFixedThreadPool(PARALLELISM)) {
            var runs = lines().stream()
                    .filter(it -> isEtcd || !it.lines().equals("e"))
                    .map(it -> threads.submit(() -> Results.of(it, theirs, ours)));
            for (var run : runs.toList()) {
                var results = run.get();
                softly.assertThat(masked(results.ours())).as(results.line()).isEqualTo(masked(results.theirs()));
            }
        }
        softly.assertAll();
    }

    /** Masks the IDs, which differ between servers. */
    private static EtcdctlResult masked(EtcdctlResult result) {
        return new EtcdctlResult(result.exitCode(), result.out().replaceAll("\\b\\d{16,20}\\b", "ID"), result.err());
    }

    /** A run that prints too little, or nothing, is still stopped. */
    @Test
    void anAbandonedUpstreamRunLeavesNoProcess() throws Exception {
        try (var etcd = SingleMember.startEtcd(folder)) {
            var args = List.of("--endpoints", etcd.url(), "watch", "nothing");
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> StreamingRun.debians(1, V3, "", args)).isInstanceOf(InterruptedException.class);
            assertThat(StreamingRun.leftBehind()).isEmpty();
        }
    }

    /** Revisions 2 to 8, the first three compacted. */
    private static void write(String etcd) {
        var changes = "put a 7\nput b 8\ndel ab\n";
        for (var args : List.of("put x 0", "put x 1", "put a 1", "put a 2", "put ab 3", "del a")) {
            run(etcd, "", args.split(" ", -1));
        }
        run(etcd, "\n" + changes + "\n\n", "txn");
        run(etcd, "", "compaction", "3");
    }

    private static void run(String url, String input, String... args) {
        var all = new ArrayList<>(List.of("--endpoints", url));
        all.addAll(Arrays.asList(args));
        var result = EtcdctlResult.ours(V3, input, all);
        if (result.exitCode() != 0) throw new IllegalStateException(result.toString());
    }

    private static List<Line> lines() throws IOException {
        try (var in = V3WatchIT.class.getResourceAsStream("watching.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
                    .lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("#"))
                    .map(Line::of)
                    .toList();
        }
    }
}
