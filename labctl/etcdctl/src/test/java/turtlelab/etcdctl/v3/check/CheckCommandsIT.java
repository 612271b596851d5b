package turtlelab.etcdctl.v3.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;

/** One-second checks against a real etcd; {@code PerfReportTest} covers the thresholds. */
class CheckCommandsIT {

    private static final String HOST = TestNetwork.allocate().address(1);
    private static final String URL = "http://" + HOST + ":2379";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private CheckCommands commands() {
        var out = new PrintStream(output, true, UTF_8);
        var err = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        var streams = new StdStreams(InputStream.nullInputStream(), out, err);
        return new CheckCommands(clusters(), streams, Clock.SYSTEM);
    }

    private static GrpcClusterFactory clusters() {
        return new GrpcClusterFactory() {
            @Override
            public GrpcCluster withTimeout() {
                return withoutTimeout();
            }

            @Override
            public GrpcCluster withoutTimeout() {
                return new GrpcCluster(
                        List.of(URL), GrpcTimeouts.of(TestTimeouts.ofSeconds(30), TestTimeouts.ofSeconds(20)));
            }
        };
    }

    private static ParsedFlags cleaningUp() {
        var flags = new ParsedFlags();
        flags.putIfAbsent("auto-compact", "true");
        flags.putIfAbsent("auto-defrag", "true");
        return flags;
    }

    @Test
    @NeedsEtcd
    void aClusterIsCheckedAndLeftClean() throws Exception {
        try (var etcd =
                ServerProcess.startEtcd(folder, "one", HOST, "--initial-cluster=one=http://" + HOST + ":2380")) {
            etcd.awaitHealthy(URL);
            passed(cleaningUp(), new PerfLoad(10, 3, Duration.ofSeconds(1)));
            assertThat(output.toString(UTF_8)).matches("""
                            Compacting with revision \\d+
                            Compacted with revision \\d+
                            Defragmenting "%1$s"
                            Defragmented "%1$s"
                            \\w+: Throughput [a-z :]+ \\d+ writes/s
                            .*Slowest request took .*\\d+\\.\\d{6}s
                            .*Stddev .*\\d+\\.\\d{6}s
                            (PASS|FAIL)
                            """.formatted(URL));
            output.reset();
            commands().datascale(new ParsedFlags(), URL, new PerfLoad(200, 3, Duration.ZERO));
            assertThat(output.toString(UTF_8)).matches("""
                            Start data scale check for work load \\[200 key-value pairs, \
                            1024 bytes per key-value, 3 concurrent clients\\]\\.
                            PASS: Approximate system memory used : -?\\d+\\.\\d\\d MB\\.
                            """);
            output.reset();
            assertThat(passed(new ParsedFlags(), new PerfLoad(1_000_000, 1, Duration.ofSeconds(1))))
                    .isFalse();
            assertThat(output.toString(UTF_8))
                    .contains("FAIL: Throughput too low: ")
                    .endsWith("\nFAIL\n");
        }
    }

    /** Whether the check passed. Either is fine, but the last line and the exit must agree. */
    private boolean passed(ParsedFlags flags, PerfLoad load) throws Exception {
        boolean hasPassed = true;
        try {
            commands().perf(flags, load);
        } catch (CtlException failure) {
            hasPassed = false;
        }
        assertThat(output.toString(UTF_8)).endsWith(hasPassed ? "\nPASS\n" : "\nFAIL\n");
        return hasPassed;
    }

    @Test
    void statsGiveRateAndDeviation() {
        var perfStats = new PerfStats();
        perfStats.succeeded(Duration.ofMillis(100).toNanos());
        perfStats.succeeded(Duration.ofMillis(300).toNanos());
        perfStats.failed("etcdserver: no leader");
        assertThat(perfStats.rate(Duration.ofSeconds(2))).isEqualTo(1.0);
        assertThat(perfStats.slowest()).isEqualTo(0.3);
        assertThat(perfStats.deviation()).isCloseTo(0.1, within(1e-9));
        assertThat(perfStats.errors()).containsEntry("etcdserver: no leader", 1);
    }
}
