package turtlelab.labctl.cli.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/**
 * Tests of {@code labctl ctl member add} on a real etcd: growing from one member to two, and the guard.
 */
@NeedsEtcd
class GuardedAddIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final String URL = "http://" + NETWORK.address(1) + ":2379";
    private static final String FIRST = "http://" + NETWORK.address(1) + ":2380";
    private static final String SECOND = "http://" + NETWORK.address(2) + ":2380";
    private static final String THIRD = "http://" + NETWORK.address(3) + ":2380";

    @TempDir
    Path folder;

    private ServerProcess etcd;

    @BeforeEach
    void begin() throws Exception {
        var founder = "--initial-cluster=node-a=" + FIRST;
        etcd = ServerProcess.startEtcd(folder, "node-a", NETWORK.address(1), founder);
        etcd.awaitHealthy(URL);
    }

    @AfterEach
    void end() {
        if (etcd != null) {
            etcd.close();
        }
    }

    private LabctlRun v2(String... args) {
        return ctl(List.of("--timeout=60s", "--total-timeout=60s"), args);
    }

    private LabctlRun v3(String... args) {
        return ctl(List.of("--dial-timeout=60s", "--command-timeout=60s"), args);
    }

    private LabctlRun ctl(List<String> timeouts, String... args) {
        var all = new ArrayList<>(List.of("ctl", "--endpoints=" + URL));
        all.addAll(timeouts);
        all.addAll(List.of(args));
        try (var driver = new RecordingDriver()) {
            return LabctlRun.labctl(folder, driver, Map.of(), all.toArray(String[]::new));
        }
    }

    private int members() throws Exception {
        return new GatewayCluster(List.of(URL), TestTimeouts.ofSeconds(30))
                .members()
                .size();
    }

    @Test
    void oneBecomesTwoAndAThirdHasToWait() throws Exception {
        var added = v2("member", "add", "node-b", SECOND);
        assertThat(added.exitCode()).as(added.err()).isZero();
        assertThat(added.out()).matches("""
                        Added member named node-b with ID [0-9a-f]+ to cluster

                        ETCD_NAME="node-b"
                        ETCD_INITIAL_CLUSTER="node-a=%2$s,node-b=%1$s"
                        ETCD_INITIAL_CLUSTER_STATE="existing"
                        |Added member named node-b with ID [0-9a-f]+ to cluster

                        ETCD_NAME="node-b"
                        ETCD_INITIAL_CLUSTER="node-b=%1$s,node-a=%2$s"
                        ETCD_INITIAL_CLUSTER_STATE="existing"
                        """.formatted(SECOND, FIRST));
        assertThat(added.err()).contains("warning: one member becomes two: writes stop until");

        var inV2 = v2("member", "add", "node-c", THIRD);
        assertThat(inV2.exitCode()).isEqualTo(1);
        assertThat(inV2.out()).isEmpty();
        assertThat(inV2.err())
                .contains("the quorum guard refuses. 2 voters (1 never started) need 2")
                .contains("start or remove that member first: one at a time; or add --force");
        var inV3 = v3("member", "add", "node-c", "--peer-urls=" + THIRD);
        assertThat(inV3.exitCode()).isEqualTo(2);
        assertThat(inV3.err()).startsWith("Error: the quorum guard refuses.");
        var forced = v3("member", "add", "node-c", "--peer-urls=" + THIRD, "--force");
        assertThat(forced.exitCode()).as("etcd's own word").isEqualTo(1);
        assertThat(forced.err()).doesNotContain("guard").contains("Error: etcdserver: ");
        assertThat(members()).isEqualTo(2);
    }

    @Test
    void oneLearnerComesAtATime() throws Exception {
        var added = v3("member", "add", "node-b", "--peer-urls=" + SECOND, "--learner");
        assertThat(added.exitCode()).as(added.err()).isZero();
        assertThat(added.err()).isEmpty();
        var second = v3("member", "add", "node-c", "--peer-urls=" + THIRD, "--learner");
        assertThat(second.exitCode()).isEqualTo(2);
        assertThat(second.err()).contains("A learner is already pending.");
        assertThat(members()).isEqualTo(2);
    }

    @Test
    void etcdctlItselfKnowsNoForce() {
        var unknown = v3("member", "list", "--force");
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.err()).contains("unknown flag: --force");
    }
}
