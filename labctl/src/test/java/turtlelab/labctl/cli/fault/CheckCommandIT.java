package turtlelab.labctl.cli.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.HistoryWriter;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.SingleMember;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Tests against a real etcd as an external cluster. */
@NeedsEtcd
class CheckCommandIT {
    private static SingleMember etcd;

    @TempDir
    Path folder;

    @BeforeAll
    static void start(@TempDir Path data) throws InterruptedException {
        etcd = SingleMember.startEtcd(data);
    }

    @AfterAll
    static void stop() {
        if (etcd != null) {
            etcd.close();
        }
    }

    private LabctlRun labctl(String line) {
        return labctl(Clock.SYSTEM, line);
    }

    private LabctlRun labctl(Clock clock, String line) {
        return LabctlRun.labctl(folder, new RecordingDriver(), clock, line.split(" ", -1));
    }

    /** The command's first pause takes two seconds in which no client runs, as on a busy host. */
    private static final class StalledClock implements Clock {
        private final Thread command = Thread.currentThread();
        private volatile long skippedNanos;

        @Override
        public long nanos() {
            return SYSTEM.nanos() + skippedNanos;
        }

        @Override
        public void pause(Duration length) throws InterruptedException {
            if (skippedNanos == 0 && Thread.currentThread().equals(command)) {
                skippedNanos = Duration.ofSeconds(2).toNanos();
            } else {
                SYSTEM.pause(length);
            }
        }
    }

    private LabctlRun check(String more) {
        return labctl("check --for 2s --endpoints %s %s".formatted(etcd.url(), more));
    }

    private String ctl(String args) {
        return labctl("ctl --dial-timeout=60s --command-timeout=60s --endpoints %s %s".formatted(etcd.url(), args))
                .out();
    }

    @ParameterizedTest
    @CsvSource({
        "stale-read, order",
        "lost-write, writes",
        "ghost-write, writes",
        "double-write, writes",
        "missing-event, writes",
        "early-lease, leases",
        "shared-lock, locks"
    })
    void eachInjectedAnomalyIsDetected(String anomaly, String guarantee) {
        var check = check("--json --sin " + anomaly);
        assertThat(check.exitCode()).as(check.toString()).isEqualTo(7);
        assertThat(Json.read(check.out())
                        .at("/promises/" + guarantee + "/standing")
                        .asText())
                .isEqualTo("broken");
    }

    @Test
    void aRunLastsUntilItsAnomalyWasInjected() {
        var check = labctl(new StalledClock(), "check --for 1s --inject-anomaly stale-read --endpoints " + etcd.url());

        assertThat(check.exitCode()).as(check.toString()).isEqualTo(7);
    }

    @Test
    void aRunWhoseAnomalyWasNeverInjectedIsNotKept() {
        var check = check("--json --workload keys --inject-anomaly double-lock");

        assertThat(Json.read(check.out()).path("verdict").asText()).isEqualTo("unproved");
        assertThat(check.out()).contains("the anomaly was never injected");
    }

    @Test
    void aCorrectClusterPassesAndSoDoesItsSavedHistory() {
        var check = check("--history h.jsonl");
        assertThat(check.exitCode()).as(check.toString()).isZero();
        assertThat(folder.resolve("h.html")).content().contains("Verdict: kept");
        assertThat(labctl("check h.jsonl").out()).isEqualTo(check.out());
    }

    @Test
    void anExternalClusterIsNotCompactedUnlessThatIsAllowed() {
        var refused = check("--workload keys,compaction");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("add --allow-destructive");

        var all = check("--workload all --seed 7 --json --history all.jsonl");
        assertThat(all.err()).contains("Skipping the workloads [compaction, defragmentation, old-txn,", "seed 7");
        assertThat(Json.read(all.out()).at("/command").asText()).contains("--workload all", "--seed 7");
        assertThat(folder.resolve("all.jsonl"))
                .content()
                .contains("\"is\":\"watch\"")
                .doesNotContain("COMPACT", "DEFRAGMENT");
    }

    @Test
    void aHistoryWithRepeatedValuesIsRefusedAndNotCalledBroken() throws IOException {
        try (var history = new HistoryWriter(folder.resolve("twice.jsonl"))) {
            history.accept(new HistoryLine.Begin(1, "Foreign", List.of("a"), 0, true, "", 0, "", List.of()));
            for (int i = 2; i <= 3; i++) {
                history.accept(new HistoryLine.Operation(
                        1, "a", i, i, OpRequest.put("k", "1", 0), OpReply.at(i, true, List.of())));
            }
            history.accept(new HistoryLine.End(4, ""));
        }

        var check = labctl("check twice.jsonl");

        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.err()).contains("twice.jsonl:3: this history cannot be checked");
    }

    @Test
    void otherKeysAreLeftAloneAndItsOwnAreRemoved() {
        ctl("put theirs/1 precious");
        assertThat(check("--prefix theirs").err()).contains("keys under the prefix already");
        assertThat(check("--prefix their").exitCode()).isZero();
        assertThat(ctl("get their --prefix").lines()).containsExactly("theirs/1", "precious");
    }
}
