package turtlelab.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;

/** v2 watches against a fake member that answers at once, in the order in which it is asked. */
class V2WatchIT {

    private static final Map<String, String> V2 = Map.of("ETCDCTL_API", "2");

    private final FakeV2Member member = new FakeV2Member();

    @BeforeEach
    void publishNoMember() {
        member.stub("GET /v2/members", 200, "{\"members\":[]}");
    }

    @AfterEach
    void closeMember() {
        member.close();
    }

    private static String watch(int waitIndex) {
        return "GET /v2/keys/k?recursive=false&wait=true&waitIndex=" + waitIndex;
    }

    private static String event(String action, String value, int index) {
        return """
        {"action":"%s","node":{"key":"/k","value":"%s","modifiedIndex":%d,"createdIndex":5},\
        "prevNode":{"key":"/k","value":"before","modifiedIndex":5,"createdIndex":5}}
        """.formatted(action, value, index);
    }

    private EtcdctlResult run(String... args) {
        var all = new ArrayList<>(List.of("--endpoints", member.url()));
        all.addAll(List.of(args));
        return PatientEtcdctl.run(V2, "", all);
    }

    @Test
    void aWatchWritesOneChangeAndEnds() {
        member.stub(watch(0), 200, event("set", "new", 9));
        assertThat(run("watch", "k")).isEqualTo(new EtcdctlResult(0, "new\n", ""));
    }

    @Test
    void aDeletionShowsWhatWasThere() {
        member.stub(watch(8), 200, event("delete", "", 9));
        assertThat(run("watch", "--after-index", "7", "k"))
                .isEqualTo(new EtcdctlResult(0, "PrevNode.Value: before\n", ""));
    }

    @Test
    void aForeverWatchResumesAfterEachChange() {
        member.stub(watch(0), 200, event("set", "first", 9));
        member.stub(watch(10), 200, event("set", "second", 20));
        member.stub(watch(21), 400, "{\"errorCode\":401,\"message\":\"gone\",\"index\":30}");
        assertThat(run("watch", "--forever", "k"))
                .isEqualTo(new EtcdctlResult(4, "first\nsecond\n", "Error:  401: gone () [30]\n"));
    }

    @Test
    void anEmptyResponseIsRetriedAfterTheIndexInItsHeader() {
        member.stub(watch(0), 200, ""); // the header has index 7
        member.stub(watch(8), 200, event("set", "new", 9));
        assertThat(run("watch", "k").out()).isEqualTo("new\n");
    }

    @Test
    void aWatchGoesToTheNextMember() {
        member.stub(watch(0), 200, event("set", "new", 9));
        var endpoints = "http://127.0.0.1:1," + member.url();
        assertThat(PatientEtcdctl.run(V2, "--no-sync", "--endpoints", endpoints, "watch", "k")
                        .out())
                .isEqualTo("new\n");
    }

    @Test
    void execWatchRunsTheCommandBehindTheKeyWithTheChangeInItsEnvironment() {
        member.stub(watch(0), 200, event("set", "new", 9));
        member.stub(watch(10), 400, "{\"errorCode\":401,\"message\":\"gone\",\"index\":30}");
        var script = "echo $0 $ETCD_WATCH_ACTION $ETCD_WATCH_KEY $ETCD_WATCH_VALUE $ETCD_WATCH_MODIFIED_INDEX";
        for (var separator : List.of(List.<String>of(), List.of("--"))) {
            var args = new ArrayList<>(List.of("exec-watch", "k"));
            args.addAll(separator);
            args.addAll(List.of("sh", "-c", script, "-r"));
            assertThat(run(args.toArray(String[]::new)).out()).isEqualTo("-r set /k new 9\n");
        }
    }

    @Test
    void aCommandThatCannotBeStartedEndsTheWatch() {
        member.stub(watch(0), 200, event("set", "new", 9));
        var etcdctlResult = run("exec-watch", "k", "/no/such/program");
        assertThat(etcdctlResult.exitCode()).isEqualTo(1);
        assertThat(etcdctlResult.err()).contains("/no/such/program");
    }

    @Test
    void ctrlCEndsAWatchForEverWell() throws IOException, InterruptedException {
        assumeTrue(canReceiveSigint(), "Skipped: env does not know --default-signal");
        member.stub(watch(0), 200, event("set", "new", 9));
        member.stub(watch(10), 200, ""); // polled forever
        var endless = process("watch", "--forever", "k");
        try (var out = new BufferedReader(new InputStreamReader(endless.getInputStream(), UTF_8))) {
            assertThat(out.readLine()).isEqualTo("new");
            new ProcessBuilder("/bin/sh", "-c", "kill -INT " + endless.pid())
                    .start()
                    .waitFor();
            assertThat(endless.waitFor(TestTimeouts.seconds(20), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(endless.exitValue()).isZero();
        } finally {
            endless.destroyForcibly();
        }
    }

    private static boolean canReceiveSigint() throws IOException, InterruptedException {
        var env = new ProcessBuilder("env", "--default-signal=INT", "true").start();
        return env.waitFor(TestTimeouts.seconds(20), TimeUnit.SECONDS) && env.exitValue() == 0;
    }

    private Process process(String... args) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(
                "env", // a background process ignores SIGINT
                "--default-signal=INT",
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                AsAProcess.class.getName(),
                "--endpoints",
                member.url()));
        command.addAll(PatientEtcdctl.withTimeouts(V2, List.of(args)));
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(V2);
        return builder.start();
    }

    /** A separate process, so that it can receive SIGINT. */
    static final class AsAProcess {
        public static void main(String... args) {
            System.exit(EtcdctlMain.run(List.of(args), StdStreams.ofProcess(), System.getenv()));
        }
    }
}
