package turtlelab.system.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.labcontrol.ChallengeData;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabFinder;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.Terminal;

/** Tests that a lesson's lab which is reset in its processes equals a new one. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads the process table from /proc")
class LabResetIT {

    private static final String LESSON = """
        title: One node
        goal: It starts.
        minutes: 1
        start: { nodes: 1, %s }
        steps:
          - name: kill
            check: [{ now: { node: turtle1, is: stopped }, else: It runs. }]
            solve: [labctl kill turtle1]
        why: It was killed.
        """;

    @TempDir
    Path folder;

    private OperatedLab terminal;

    @BeforeEach
    void openTerminal() throws IOException {
        terminal = new OperatedLab(folder, "turtled");
    }

    @AfterEach
    void stopLesson() {
        try (var _ = terminal) {
            terminal.succeed("lesson stop");
            assertThat(terminal.findProcesses()).isEmpty();
            assertThat(folder.resolve(".lab")).doesNotExist();
        }
    }

    private void startLesson(String setup) throws IOException {
        var lesson = Files.createDirectories(folder.resolve("one"));
        Files.writeString(lesson.resolve("lesson.yaml"), LESSON.formatted(setup));
        Files.writeString(lesson.resolve("text.md"), "# kill\nKill it.\n");
        terminal.succeed("lesson start --replace " + lesson);
    }

    private LiveLab lab() {
        return LabFinder.findIn(Labctl.session(System.getenv(), folder)).orElseThrow();
    }

    private List<String> observe() throws IOException {
        var metrics = lab().clientConfig()
                .http()
                .send(SimpleHttp.Request.get(terminal.clientUrl(1) + "/metrics"))
                .body();
        var seen = new ArrayList<>(metrics.lines()
                .filter(it -> it.matches("etcd_(mvcc_put_total|server_quota_backend_bytes|server_leader_changes).*"))
                .toList());
        assertThat(seen).hasSizeGreaterThan(2);
        for (var line :
                List.of("ctl get a --from-key -w json", "ctl user list", "ctl lease list", "fault list --json")) {
            seen.add(terminal.succeed(line));
        }
        seen.add(lab().faultDaemon().pace().toString());
        return seen;
    }

    @Test
    void aResetNodeEqualsANewOne() throws Exception {
        startLesson("keys: { a: b }");
        var processes = terminal.findProcesses();
        var fresh = observe();
        startLesson("settings: { log-level: debug, quota-backend-bytes: 16M }, rule-off: election-restriction");
        Stream.of(
                        "ctl put b c",
                        "ctl put c d",
                        "ctl lease grant 600",
                        "ctl user add ada:secret",
                        "fault add clock-offset turtle1 +1h",
                        "fault add disk-slow turtle1 1ms")
                .forEach(terminal::succeed);
        assertThat(observe()).isNotEqualTo(fresh);
        terminal.succeed("time manual");
        var log = folder.resolve(".lab/turtle1/turtle1.log");
        assertThat(log).content().contains(" DEBUG ", "faults set by the lab");

        startLesson("keys: { a: b }");

        assertThat(terminal.findProcesses()).hasSize(2).isEqualTo(processes);
        assertThat(observe()).isEqualTo(fresh);
        assertThat(log).content().contains(" INFO ").doesNotContain(" DEBUG ", "faults set by the lab");
        assertThatThrownBy(() ->
                        new LabSocket(terminal.files(1).data()).send(ChallengeData.RULE_OFF + SafetyRule.READ_INDEX))
                .hasMessageContaining("only in the lab of a challenge");
    }

    @Test
    void aNodeThatCannotBeResetGetsANewProcess() throws Exception {
        terminal.create("1");
        assertThat(LabProvider.of(lab()).resetInPlace()).isFalse();
        var seen = new ArrayList<>(List.of(terminal.findProcesses().get("turtle1")));
        startLesson("keys: { a: b }");
        seen.add(terminal.findProcesses().get("turtle1"));
        terminal.succeed("pause turtle1");
        terminal.succeed("lesson retry");
        seen.add(terminal.findProcesses().get("turtle1"));
        Files.writeString(folder.resolve("lab.yaml"), "\nheap: 200m\n", StandardOpenOption.APPEND);
        terminal.succeed("lesson retry");
        seen.add(terminal.findProcesses().get("turtle1"));
        assertThat(seen).doesNotHaveDuplicates().doesNotContainNull();
        assertThat(LabProvider.of(lab()).resetInPlace()).isTrue(); // `lesson stop` must find what this leaves
    }

    @Test
    void followersNoticeACrashOnlyByTheirTimeout() throws Exception {
        var player = new LessonPlayer(terminal, folder, "election");
        assertThat(player.nodes().values())
                .map(it -> it.nameOf(it.standing().leader()))
                .containsExactly("turtle1", "turtle1");
        player.run("time timeout turtle3");
        player.run("time deliver --until-idle");
        assertThat(player.leads("turtle3")).isTrue();
        assertThat(player.check().at("/unmet/0").asText()).contains("lesson undo --from 2");
        player.run("lesson undo --from 2");
        player.run("time timeout turtle2");
        assertThat(player.isDone()).isTrue();
    }

    @Test
    void anUndoRepeatsEveryKindOfWrite() throws Exception {
        var player = new LessonPlayer(terminal, folder, "replication");
        var requests = List.of("lease grant 600", "role add app", "user add ada:secret", "compaction 1", "txn");
        for (var request : requests) {
            player.propose("turtle1", request, "\nput color blue\n\n\n");
        }
        player.run("time deliver --to turtle2 --no-delay");
        var before = player.describeLogs();
        player.run("time deliver --to turtle3 --no-delay");

        player.run("lesson undo");

        assertThat(player.describeLogs()).isEqualTo(before);
        assertThat(terminal.succeed("lesson undo --list"))
                .contains("1. lease grant 600", "3. user add ada", "5. txn", "6. deliver")
                .doesNotContain("7.");
        assertThat(lab().folder().moves()).content().doesNotContain("secret");
    }

    @Test
    void etcdctlInTheCommandBoxKnowsThatTimeIsPaused() throws Exception {
        var _ = new LessonPlayer(terminal, folder, "replication");
        var output = new ByteArrayOutputStream();
        var print = new PrintStream(output, true, UTF_8);
        var session = Labctl.session(System.getenv(), folder)
                .with(new StdStreams(InputStream.nullInputStream(), print, print), Terminal.none());

        var exit = new Labctl(session)
                .callEtcdctl(session, List.of("--endpoints=" + terminal.clientUrl(1), "endpoint", "status"));

        assertThat(exit).isZero();
        assertThat(output.toString(UTF_8)).contains("time is paused");
    }

    /** What a process holds after a full garbage collection. */
    private record Usage(int threads, int files, long heapBytes) {
        static Usage of(ProcessHandle process) {
            var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
            var histogram = new LocalShell(TestTimeouts.ofSeconds(60))
                    .expect(ShellCommand.of(jcmd, "" + process.pid(), "GC.class_histogram"))
                    .strip();
            return new Usage(
                    count(process, "task"),
                    count(process, "fd"),
                    Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)));
        }

        private static int count(ProcessHandle process, String entries) {
            return Objects.requireNonNull(new File("/proc/" + process.pid(), entries).list()).length;
        }

        /** The margins are for pools and timers. One leaked thread, file or node for each reset would exceed them. */
        boolean isNear(Usage before) {
            return threads < before.threads + 15
                    && files < before.files + 15
                    && heapBytes < before.heapBytes + (4 << 20);
        }
    }

    @Test
    @Tag(LongTags.EXTENDED)
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aHundredResetsLeakNothing() throws Exception {
        startLesson("keys: { a: b }");
        useAndReset(5);
        var processes = terminal.findProcesses();
        var before = processes.values().stream().collect(Collectors.toMap(it -> it, Usage::of));
        useAndReset(100);
        assertThat(terminal.findProcesses()).isEqualTo(processes);
        before.forEach((process, usage) ->
                eventually("the usage returns to " + usage, () -> Usage.of(process), it -> it.isNear(usage)));
    }

    private void useAndReset(int times) {
        for (int i = 0; i < times; i++) {
            terminal.succeed("ctl put b c");
            terminal.succeed("lesson retry");
        }
    }
}
