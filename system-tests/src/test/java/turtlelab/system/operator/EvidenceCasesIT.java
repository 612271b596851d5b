package turtlelab.system.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;

/**
 * Tests fixed cases in which a diagnosis could state or choose more than it knows. {@code -Dlab.engine=etcd} chooses
 * the engine.
 */
@Tag(LongTags.EXTENDED)
@NeedsProgram("etcdctl")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads the process table from /proc")
class EvidenceCasesIT {
    private static final int KEYS = 12;

    private OperatedLab lab;
    private RepairDrill drill;
    private RandomOperator operator;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        lab = new OperatedLab(folder, System.getProperty("lab.engine", "turtled"));
        drill = new RepairDrill(lab);
        operator = new RandomOperator(lab, drill, new SplittableRandom(0));
    }

    @AfterEach
    void close() {
        System.out.println(lab.transcript());
        lab.close();
    }

    @Test
    void ofTwoMembersThatDifferTheUserChooses() throws Exception {
        assumeTrue(lab.runsEtcd(), "turtled has a checksum for each value");
        drill.begin("3", KEYS);
        operator.changeValue(1);
        lab.succeed("kill turtle3");
        lab.files(3).deleteData();
        drill.wipes.noteSpoiled(3);

        assertThat(lab.labctl("status").output())
                .contains("k1 is \"valuX-of-k1.\"", "--from turtle1", "--from turtle2")
                .doesNotContain(" healthy");
        assertThat(repair("data-diverged")).containsExactly("restart --from turtle2");
    }

    @Test
    void aLabWithoutItsDataSaysSo() throws Exception {
        drill.begin("1", KEYS);
        operator.wipeAll();
        drill.statements.auditStatus();
        assertThat(lab.succeed("up")).contains("this lab has run before");
    }

    @Test
    void aStaleAlarmIsOnlyDisarmed() throws Exception {
        drill.begin("1 --set quota-backend-bytes=4M", KEYS);
        operator.raiseQuotaWhenFull(1);
        assertThat(repair("stale-alarm")).containsExactly("ctl alarm disarm");
    }

    @Test
    void followersProveAQuorumWithoutTheLeadersAnswer() throws Exception {
        assumeTrue(Firewall.isAvailable(), Firewall.REQUIREMENT);
        operator.closeClientPorts(List.of(drill.begin("3", KEYS).findLeader().orElseThrow()));
        eventually("status counts all", () -> lab.labctl("status").output(), it -> it.contains("3 are voting"));
        repair("port-closed");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"cp $n-server.key $n-peer.key", "cp ../../certs/client-root.pem ca.pem"})
    void aWrongTlsFileIsNamed(String slip) throws Exception {
        drill.begin("3 --tls", KEYS);
        operator.swapTlsFiles(List.of(3), slip);
        assertThat(lab.labctl("doctor").output()).doesNotContain("certificates are valid", "ruled out");
        repair("certificate");
    }

    @ParameterizedTest(name = "the whole directory: {0}")
    @ValueSource(booleans = {false, true})
    void filesOfAnotherUserAreNotMissing(boolean isDirectory) throws Exception {
        drill.begin("1", KEYS);
        lab.succeed("stop");
        lab.denials().deny(lab.files(1).data().resolve(isDirectory ? "member" : lab.databaseName()), true);
        assertThat(lab.labctl("start").output())
                .containsPattern("(?i)permission denied|not permitted")
                .doesNotContain("no WAL");
        assertThat(repair("disk-error")).containsExactly("up");
    }

    @ParameterizedTest(name = "of {0} members")
    @ValueSource(ints = {1, 3})
    void anIntactWalKeepsAllKeys(int members) throws Exception {
        assumeTrue(lab.runsEtcd(), "only etcd builds its database again");
        drill.begin(members + " --set snapshot-count=5", KEYS);
        operator.loseDatabases(members == 1 ? List.of(1) : List.of(2, 3));
        assertThat(repair("data-damaged")).anyMatch(it -> it.startsWith("start --from-wal"));
        assertThat(drill.keys.keysOfMajority()).hasSize(KEYS);
    }

    @Test
    void theWalOfARestoredMemberIsNotEnough() throws Exception {
        assumeTrue(lab.runsEtcd(), "only etcd builds its database again");
        drill.begin("1", KEYS);
        assertThat(lab.succeed("restart --from turtle1"))
                .contains("restored: revision 13, 12 keys, 0 leases, no alarm");
        lab.succeed("stop");
        assertThat(lab.labctl("start --from-wal").output()).contains("got keys from a snapshot");
    }

    @Test
    void theErrorIsFoundInTheLogFile() throws Exception {
        assumeTrue(lab.runsEtcd(), "turtled ignores log-outputs");
        drill.begin("1 --set log-outputs=etcd.log", KEYS);
        lab.succeed("stop");
        lab.shell("printf XXXXXXXX | dd of=$(ls .lab/turtle1/data/member/wal/*.wal) bs=1 seek=600 conv=notrunc");
        drill.noteDamage(1);
        assertThat(lab.labctl("start").output()).doesNotContain("`labctl up`");
        repair("data-damaged");
    }

    @Test
    void aMemoryLimitEndsTheNodeAndIsNamed() throws Exception {
        drill.begin("1", KEYS);
        assertThat(lab.labctl("fault add memory-limit turtle1 20M").output()).contains("would break the quorum");
        lab.succeed("fault add memory-limit turtle1 20M --force");
        var put = "put ballast " + "x".repeat(120_000);
        eventually(
                "the node runs out of memory",
                TestTimeouts.ofSeconds(120),
                () -> lab.etcdctl(1, put),
                _ -> !lab.findProcesses().containsKey("turtle1"));
        assertThat(repair("out-of-memory", "fault")).containsExactly("fault heal --all");
    }

    @Test
    void aMetricsUrlThatNodesWouldShareIsRefused() {
        var result = lab.labctl("up --set listen-metrics-urls=http://" + lab.address(0) + ":2381");
        assertThat(result.exitCode()).isOne();
        assertThat(result.output()).contains("cannot both listen at", "--set turtle2:listen-metrics-urls=");
    }

    /** Follows the advice, which must name these causes, and returns its commands. */
    private List<String> repair(String... causes) throws IOException, InterruptedException {
        drill.causes.noteApplied(List.of(causes));
        var commands = drill.repair(true);
        assertThat(drill.causes.named()).contains(causes);
        return commands;
    }
}
