package turtlelab.labctl.cli.auto;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests of the commands against a real etcd, where no reconciler runs and keys stay as written. */
@NeedsEtcd
class AutoCommandIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final String URL = "http://" + NETWORK.address(1) + ":2379";

    @TempDir
    static Path folder;

    private static ServerProcess etcd;
    private static RemoteKeySpace keys;

    @BeforeAll
    static void begin() throws Exception {
        etcd = ServerProcess.startEtcd(folder, "h1", NETWORK.address(1), "--initial-cluster=h1=" + peer(1));
        etcd.awaitHealthy(URL);
        keys = new RemoteKeySpace(new GatewayCluster(List.of(URL), TestTimeouts.ofSeconds(30)));
        keys.put(AutoClusterKeys.NOMINATED + "h1", peer(1), 0);
        for (int number = 1; number <= 3; number++) {
            keys.put(AutoClusterKeys.NAME + "h" + number, "mark", 0);
            keys.put(AutoClusterKeys.VOLUNTEER + "h" + number, peer(number), 0);
        }
        keys.put(AutoClusterKeys.NAME + "h4", "mark", 0);
        keys.put(AutoClusterKeys.PENALTY + "h3", "2", 0);
        keys.put(AutoClusterKeys.FLAPS + "h3", "2", 0);
    }

    @AfterAll
    static void end() {
        if (etcd != null) {
            etcd.close();
        }
    }

    private static String peer(int number) {
        return "http://" + NETWORK.address(number) + ":2380";
    }

    private static LabctlRun auto(String... args) {
        var all = new ArrayList<>(List.of("auto"));
        all.addAll(List.of(args));
        all.add("--endpoints=" + URL.replace("http://", ""));
        try (var driver = new RecordingDriver()) {
            return LabctlRun.labctl(folder, driver, all.toArray(String[]::new));
        }
    }

    @Test
    void theHostsAreListedWithTheirStates() throws Exception {
        keys.put(AutoClusterKeys.SIZE_2018, "3", 0);
        var status = auto("status");
        assertThat(status.exitCode()).isEqualTo(5);
        assertThat(status.out())
                .containsPattern("h1 +member +[0-9a-f]+ +" + peer(1) + " +- +0")
                .containsPattern("h2 +volunteer +- ")
                .containsPattern("h3 +penalised .* 2")
                .containsPattern("h4 +client +- +- ");
        assertThat(status.err()).contains("1 of 3 members");
        assertThat(auto("status", "--json").out()).contains("\"wanted\":3", "\"name\":\"h2\",\"state\":\"volunteer\"");
    }

    /** A nomination lingers briefly after its member is removed. */
    @Test
    void aHostWhoseTimeToStartIsOverIsNotNominatedAnyMore() throws Exception {
        keys.put(AutoClusterKeys.NOMINATED + "h2", peer(2), 0);
        assertThat(auto("status").out()).containsPattern("h2 +volunteer");
        keys.put(AutoClusterKeys.START + "h2", "2", 0);
        assertThat(auto("status").out()).containsPattern("h2 +nominated");
        keys.delete(AutoClusterKeys.START + "h2");
        keys.delete(AutoClusterKeys.NOMINATED + "h2");
    }

    @Test
    void theSizeIsStoredInMgmtsKeyAndInvalidValuesAreRefused() throws Exception {
        var two = auto("size", "2");
        assertThat(two.exitCode()).isZero();
        assertThat(two.out()).isEqualTo("2\n");
        assertThat(two.err()).contains("the desired size is set", "hint: 2 members are worse than 1");
        assertThat(keys.get(AutoClusterKeys.SIZE_2016).orElseThrow().value()).isEqualTo("2");
        for (var nonsense : List.of("0", "many", "65539")) {
            var refused = auto("size", nonsense);
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err()).contains("use 1 to 65535");
        }
        assertThat(keys.get(AutoClusterKeys.SIZE_2016).orElseThrow().value()).isEqualTo("2");
        keys.put(AutoClusterKeys.SIZE_2016, "65539", 0);
        var size = auto("size");
        assertThat(size.err()).contains("ignored: /_mgmt/idealClusterSize: 65539 members");
        keys.put(AutoClusterKeys.SIZE_2016, "3", 0);
    }

    @Test
    void aHostIsRevokedAndMayVolunteerAgain() throws Exception {
        assertThat(auto("revoke", "h2").exitCode()).isZero();
        assertThat(auto("status").out()).containsPattern("h2 +revoked");
        assertThat(auto("volunteer", "h2").err()).contains("h2 may be a member");
        assertThat(auto("status").out()).containsPattern("h2 +volunteer");
        var slip = auto("revoke", "h22");
        assertThat(slip.exitCode()).isEqualTo(1);
        assertThat(slip.err()).contains("no host h22 here; hosts are: h1, h2, h3, h4");
    }

    @Test
    void aPauseKeepsItsReasonUntilResumed() throws Exception {
        assertThat(auto("pause", "a", "break").exitCode()).isZero();
        assertThat(keys.get(AutoClusterKeys.PAUSED).orElseThrow().value()).isEqualTo("a break");
        assertThat(auto("resume").exitCode()).isZero();
        assertThat(keys.get(AutoClusterKeys.PAUSED)).isEmpty();
    }

    @Test
    void historyAndExplainPrintWhatTheLeaderRecorded() throws Exception {
        var entry = "{\"number\":7,\"term\":2,\"did\":\"nominate h2\",\"why\":\"1 of 3 members\","
                + "\"members\":1,\"wanted\":3,\"guard\":\"1 voter needs 1\"}";
        keys.put(AutoClusterKeys.LOG + "0000000007", entry, 0);
        keys.put(AutoClusterKeys.NOW, entry, 0);
        assertThat(auto("history").out()).containsPattern("7 +2 +nominate h2 +1 +3 +1 of 3");
        assertThat(auto("history", "--json").out()).contains("\"did\":\"nominate h2\"");
        assertThat(auto("explain").out())
                .contains("step: nominate h2, since 1 of 3 members (term 2)")
                .contains("guard: 1 voter needs 1")
                .contains("members: 1 voter needs 1 for a quorum; 1 is voting")
                .contains("h1 (member)", "h3 (penalised)");
        assertThat(auto("explain", "--json").out())
                .contains("\"sums\":\"1 voter needs 1 for a quorum; 1 is voting\"")
                .contains("\"wanted\":", "\"hosts\":{", "\"step\":\"nominate h2\"");
    }

    @Test
    void withoutEndpointsTheCurrentLabIsUsed(@TempDir Path raised) throws Exception {
        var labNetwork = TestNetwork.allocate();
        TestLabs.writeFile(raised, labNetwork, 1);
        try (var driver = new RecordingDriver()) {
            assertThat(LabctlRun.labctl(raised, driver, "up").exitCode()).isZero();
            LabctlRun.labctl(raised, driver, "kill", "turtle1");
            assertThat(LabctlRun.labctl(raised, driver, "auto", "status").err())
                    .contains("http://" + labNetwork.address(2) + ":2379: connection refused");
        }
    }

    @Test
    void anUnreachableClusterIsReported() {
        try (var driver = new RecordingDriver()) {
            var labctlRun =
                    LabctlRun.labctl(folder, driver, "auto", "status", "--endpoints=" + NETWORK.address(9) + ":1");
            assertThat(labctlRun.exitCode()).isEqualTo(4);
            assertThat(labctlRun.err()).contains("connection refused; name a running member");
            var few = LabctlRun.labctl(folder, driver, "auto", "demo", "--hosts=1");
            assertThat(few.exitCode()).isEqualTo(1);
        }
    }
}
